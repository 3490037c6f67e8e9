#!/bin/sh
# The linter of each language on every file that .ci/exempt.txt does not list.
set -eu
cd "$(dirname "$0")/.."

# new SUFFIX: these files, one a line
new() {
    find sim viz lua tests scenarios docs -name "*.$1" | sort | grep -vxFf .ci/exempt.txt || true
}

status=0
# `make lint` checks all of the library with cppcheck, old files too.
new c | grep -E '^(sim/(cli|gateway)|viz|lua|tests)/' | xargs -r cppcheck --quiet --std=c11 --inline-suppr --error-exitcode=1 -I. \
    --enable=warning,portability --suppress=missingIncludeSystem --suppress=unknownMacro --suppress=nullPointerRedundantCheck || status=1
new sh | xargs -r shellcheck --external-sources || status=1
new py | xargs -r pyflakes3 || status=1
# Scenarios use the globals of the sandbox. The files of the prelude are parts of one chunk and share their locals;
# one may begin with a semicolon (551).
new lua | xargs -r luacheck --quiet --no-color --std lua54 --no-global --no-unused --ignore 551 --no-max-line-length || status=1
exit $status
