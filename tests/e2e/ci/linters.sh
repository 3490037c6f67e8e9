#!/bin/sh
# .ci/linters.py with the real linters on a small project: its record saves work, and never hides a finding.
#   tests/e2e/ci/linters.sh      `make lint` runs it, because only that target installs the linters
set -u
suite=linters
root=$PWD
set -- build
. tests/e2e/wants.sh
export LINT_RECORD="$work/record"

mkdir -p first/sim first/.ci first/build/tools/bin system && cd first && cp "$root/.clang-tidy" . && : >.ci/exempt.txt || exit 1
cppcheck=build/tools/bin/cppcheck
ln -s "$root/$cppcheck" $cppcheck
echo '#define LIMIT 4' >../system/limit.h
printf '#include <limit.h>\nenum { SIZE = LIMIT };\n' >sim/inner.h
echo '#include "sim/inner.h"' >sim/outer.h
printf '#include "sim/outer.h"\nint last(void) { int values[SIZE] = {0}; return values[3]; }\n' >sim/a.c
echo 'int other(void) { return 1; }' >sim/b.c
printf '#!/bin/sh\nexport name=value\n' >sim/names.sh
# shellcheck disable=SC2016 # the variable is that of the script
printf '#!/bin/sh\n. sim/names.sh\necho "$name"\n' >sim/user.sh

# lints STATUS PATTERN [FLAG]
lints() {
    "$root/.ci/linters.py" --flags="-I. -isystem $work/system ${3:-}" >../out 2>&1
    status=$?
    holds "status $status, not $1: $(cat ../out)" test "$status" = "$1"
    holds "the output lacks \"$2\": $(cat ../out)" grep -q -- "$2" ../out
}
# finds FILE TEXT PATTERN: with this text, the lint fails each time. Without it, the record is valid again.
finds() {
    cp "$1" ../saved
    echo "$2" >"$1"
    lints 1 "$3"
    lints 1 "$3"
    cp ../saved "$1"
    lints 0 ' 0 of 6 files'
}

lints 0 ' 6 of 6 files'
cp -R . ../second && cd ../second || exit 1
lints 0 ' 0 of 6 files'

finds sim/inner.h 'enum { SIZE = 2 };' 'sim/a.c.*out of bounds'
finds sim/inner.h 'enum { SIZE = 4 };
#define TWICE(x) x * 2' 'inner.h.*bugprone-macro-parentheses'
finds sim/b.c 'int other(void) { int *none = 0; return *none; }' 'sim/b.c.*[nN]ull pointer'
finds sim/names.sh '#!/bin/sh' 'name is referenced but not assigned'
finds ../system/limit.h '#error another version' 'another version'

# Another option, configuration or version of a linter analyses its files again.
lints 0 ' 4 of 6 files' -DOPTION
echo '# changed' >>.clang-tidy
lints 0 ' 4 of 6 files'
rm $cppcheck
# shellcheck disable=SC2016 # the variables are those of the script
printf '#!/bin/sh\n[ "$1" != --version ] || exec echo 99\nexec "%s" "$@"\n' "$root/$cppcheck" >$cppcheck
chmod +x $cppcheck
lints 0 ' 2 of 6 files'

LINT_RECORD=/dev/null/record
lints 0 ' 6 of 6 files'
verdict "the record of the linters"
