#!/bin/sh
# The linter of each language on every file that .ci/exempt.txt does not list, or on the given files.
#   .ci/new_files.sh "COMPILER FLAGS" [FILE...]
set -eu
cd "$(dirname "$0")/.."
flags=$1
shift
if [ $# -gt 0 ]; then
    files=$(printf '%s\n' "$@")
else
    files=$(find sim viz lua tests scenarios docs .ci .packaging -type f | sort | grep -vxFf .ci/exempt.txt)
fi

# with ENDING: those of the files that have it, one a line
with() { printf '%s\n' "$files" | grep -E "$1\$" || true; }

# cppcheck_files OPTION...: checks the files on standard input
cppcheck_files() {
    xargs -r cppcheck -j "$(.packaging/cores.sh)" --quiet --std=c11 --inline-suppr --error-exitcode=1 -I. --enable=warning,portability \
        --suppress=missingIncludeSystem --suppress=unknownMacro --suppress=nullPointerRedundantCheck "$@"
}

status=0
# cppcheck analyses each file with and without SIM_SLOW_CHECKS. For a file that has no slow check, the two are the same code.
slow='SIM_SLOW_CHECKS|SIM_ASSERT_SLOW'
with '\.c' | xargs -r grep -lE "$slow" | cppcheck_files || status=1
with '\.c' | xargs -r grep -LE "$slow" | cppcheck_files -USIM_SLOW_CHECKS || status=1
# shellcheck disable=SC2086 # the flags are several words
with '\.c' | xargs -r -P "$(.packaging/cores.sh)" -I FILE clang-tidy --quiet FILE -- $flags -fno-caret-diagnostics || status=1
with '(\.sh|\.ci/run)' | xargs -r shellcheck --external-sources || status=1
with '\.py' | xargs -r build/tools/bin/ruff check --quiet --no-cache --config .ci/ruff.toml || status=1
with '\.lua' | xargs -r luacheck --quiet --no-color || status=1
exit $status
