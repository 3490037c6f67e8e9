#!/bin/sh
# `make test`: the corpora of the fuzz targets, the program as a user calls it, what is installed, the search for packages, the
# same run from other compilers, then all suites; CUnit's summary comes last.
set -eu
out=$1
verbs=$(mktemp) log=$(mktemp) beside="" compilers=""
# shellcheck disable=SC2154 # set by what runs in the background
trap 'kill $beside $compilers 2>/dev/null || true; rm -f "$verbs" "$log"' EXIT
if [ "$out" = build ]; then # it mostly waits
    tests/real/gateway/verbs.sh "$out" >"$verbs" 2>&1 &
    beside=$!
    nice -n 19 tests/e2e/compilers.sh "$out" >"$log" 2>&1 & # it builds with the time that the others leave
    compilers=$!
fi
"$out/fuzz-corpus" tests/fuzz/corpus
tests/e2e/cli.sh "$out"
tests/e2e/help.sh "$out"
tests/e2e/user_text.sh "$out"
tests/e2e/sweep.sh "$out"
tests/e2e/branches.sh "$out"
tests/e2e/shrink.sh "$out"
tests/e2e/drill.sh "$out"
tests/e2e/grade.sh "$out"
tests/real/versions/versions.sh "$out"
if [ "$out" = build ]; then
    tests/real/gateway/clients.sh "$out"
    tests/real/gateway/codegen.sh "$out"
    tests/real/gateway/data.sh "$out"
    tests/real/gateway/view.sh "$out"
    tests/e2e/install.sh "$out"
    tests/e2e/packages.sh
    status=0
    wait "$beside" || status=$?
    wait "$compilers" || status=$?
    beside="" compilers=""
    cat "$verbs" "$log"
    [ "$status" = 0 ] || exit "$status"
fi

# The suites that look at every lesson and script take as long as all others together: they run beside them, on another core.
slow="test_claims test_readable test_lesson_claims test_script_files test_sweep"
# shellcheck disable=SC2086
"$out/tests" $slow >"$log" 2>&1 &
beside=$!
status=0
# shellcheck disable=SC2046
"$out/tests" $("$out/tests" --list | grep -vxF "$(printf '%s\n' $slow)") || status=$?
wait "$beside" || status=$?
beside=""
cat "$log"
exit $status
