#!/bin/sh
# What the tests of this folder share: `fail` tells what is wrong, and `verdict` ends the test with the counts. The test has
# set `suite`, and adds to `checks`.
failures=0
checks=0
skips=0

fail() {
    failures=$((failures + 1))
    echo "${suite:?}: $*"
}
# skip CHECK REASON: prints the line that tests/run.py counts as a skip.
skip() {
    skips=$((skips + 1))
    echo "SKIP: $1: $2"
}
# available PROGRAM CHECK: succeeds if the program is there, and otherwise reports the check as skipped.
available() {
    command -v "$1" >/dev/null 2>&1 && return
    skip "$2" "$1 is missing"
    return 1
}
# on_terminal LINE: runs a line of shell on a pseudo-terminal. util-linux and the BSDs differ in the arguments.
on_terminal() {
    if script --version >/dev/null 2>&1; then
        timeout 60 script -qec "$1" /dev/null
    else
        timeout 60 script -q /dev/null sh -c "$1"
    fi
}
# macOS has no timeout(1).
command -v timeout >/dev/null 2>&1 || timeout() { perl -e 'alarm shift; exec { $ARGV[0] } @ARGV; exit 127' "$@"; }
# is_selected FILE: succeeds unless SCENARIO or OMIT_SCENARIOS excludes this scenario (tests/support/depth.h).
is_selected() {
    case " ${OMIT_SCENARIOS:-} " in *" $1 "*) return 1 ;; esac
    case $1 in *"${SCENARIO:-}"*) ;; *) return 1 ;; esac
}
# verdict OF_WHAT
verdict() {
    [ -z "${SCENARIO:-}" ] || [ "$checks" != 0 ] || fail "it checks no scenario with \"$SCENARIO\" in its path"
    if [ "$failures" = 0 ]; then
        echo "$suite: $checks checks of $1 passed, $skips skipped"
        exit 0
    fi
    echo "$suite: $failures of $checks checks failed"
    exit 1
}
