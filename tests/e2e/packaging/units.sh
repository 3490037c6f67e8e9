#!/bin/sh
# Files that are compiled as a unit behave as if each were compiled alone, and a new file needs no entry in any list.
#   tests/e2e/packaging/units.sh
# shellcheck disable=SC2317 # the functions are called by check
set -u
root=$PWD
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
suite=units
. tests/e2e/count.sh
unset MAKEFLAGS MFLAGS MAKELEVEL OPTIMIZE ALL_WARNINGS LTO MODE
cc=${CC:-gcc}

# check PROBLEM COMMAND...
check() {
    checks=$((checks + 1))
    problem=$1
    shift
    "$@" || fail "$problem"
}
lacks() { ! grep -q "$@"; }

mkdir -p "$work/small/x" "$work/tree"
cd "$work/small" || exit 1
: >hot.txt

# share_a_unit TEXT TEXT: whether two files with these texts are grouped
share_a_unit() {
    printf '%b\n' "$1" >x/a.c
    printf '%b\n' "$2" >x/b.c
    awk -f "$root/.packaging/units.awk" -v hot=hot.txt x/a.c x/b.c | grep -q 'x/a.c x/b.c'
}
stay_apart() { ! share_a_unit "$@"; }

check "unrelated files are not grouped" share_a_unit 'static int a;' 'static int b;'
check "files with the same macro are not grouped" share_a_unit '#define MAX 1' '#define MAX 2'
check "enums with the same fixed type are not grouped" share_a_unit 'typedef enum A : uint8_t {\n    a\n} A;' 'enum : uint8_t { b };'
# C would merge the variables of the first four without an error.
for declaration in 'static int count;' 'static int other, count;' 'static char count[8];' 'static int (*count)(void);' \
    'static void count(int a)\n{\n}' 'static const char *\ncount(void)\n{\n}' 'enum { count = 1 };' \
    'constexpr int count = 1;' 'typedef enum Kind : uint8_t {\n    first,\n    count\n} Kind;' \
    'typedef enum Kind {\n    first, /* a; b */\n    count\n} Kind;' 'typedef struct {\n    int a;\n} count;'; do
    check "static int count is grouped with $declaration" stay_apart 'static int count;' "$declaration"
done
echo 'int count(void);' >x/count.h
check "a private name is grouped with a header that declares it" stay_apart 'static int count;' '#include "x/count.h"'
check "a file that configures a library is grouped" stay_apart 'int a;' '#define _GNU_SOURCE\n#include <stdio.h>'
echo x/a.c >hot.txt
check "a hot file is grouped with another" stay_apart 'static int a;' 'static int b;'

# prints_12 TEXT TEXT: compiles two files as a unit; they define a() and b(), which must return 1 and 2
prints_12() {
    printf '%b\n' "$1" >x/a.c
    printf '%b\n' "$2" >x/b.c
    printf '#include <stdio.h>\nint a(void), b(void);\nint main(void) { printf("%%d%%d", a(), b()); }\n' >main.c
    "$root/.packaging/compile_unit.sh" unit.o "x/a.c x/b.c" "$cc" "$cc" -I. -MMD -MP 2>errors &&
        "$cc" -o program main.c unit.o && [ "$(./program)" = 12 ]
}
check "a macro reaches the next file" prints_12 '#define N 1\nint a(void) { return N; }' 'enum { N = 2 };\nint b(void) { return N; }'
check "a unit without a conflict is compiled separately" test ! -s errors
check "a conflict is not resolved" prints_12 'enum { N = 1 };\nint a(void) { return N; }' 'enum { N = 2 };\nint b(void) { return N; }'
check "compiling separately is not reported" grep -q 'compiled separately' errors
check "the dependencies lack a file that was compiled separately" grep -q 'unit.o.*: x/b.c' unit.d
prints_12 'int a(void) { return 1; }' '\nint b(void) { return missing; }'
check "an error is not reported at its line: $(cat errors)" grep -q '^x/b.c:2:.*missing' errors

# The real rules, on a copy of the sources with one more file.
cd "$root" && cp -R Makefile LICENSE .packaging sim lua viz tests scenarios docs "$work/tree" && cd "$work/tree" || exit 1
commands() { make -n V=1 FROM_SOURCE= "$@" >commands 2>&1; }
commands build/libsim.a
check "the default build has no link-time optimisation" grep -q 'optimise build/libsim.a' commands
mkdir sim/new
echo 'int new_number = 1;' | tee sim/new/number.c >sim/cluster/number.c
commands build/tests
check "a file in a new folder is not compiled" grep -q 'sim/new/number.c' commands
check "a new file joins no unit" grep -q 'compile_unit.sh.*sim/cluster/number.c' commands
check "the tests are built with link-time optimisation" lacks -e -flto commands
commands OPTIMIZE=full build/libsim.a
check "a full build has units" lacks compile_unit.sh commands
check "a full build leaves a file unoptimised" lacks -E -e ' -O[0g] ' commands

verdict "units of compilation"
