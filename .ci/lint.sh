#!/bin/sh
# The lints of this project, one sentence a finding; exit status 1 when there is one.
#   .ci/lint.sh BUILD SUFFIX      BUILD has the objects of a full build; those of the simulator end in SUFFIX
#   layers      which folder may use which (.ci/layers.txt), and functions that nothing calls
#   symbols     the library calls no clock, file, socket, random number or environment
#   hot files   the files of .packaging/hot.txt exist
#   width       lines of at most 120 columns
#   comments    documents that comments cite exist; the list of a folder's files is complete
#   words       no assert.h, sprintf, strcpy, malloc outside sim/base; no unfinished work
#   portability the build uses no GNU tool or option that macOS lacks
set -u
cd "$(dirname "$0")/.." || exit 2
out=${1:-build}
lib=$out/libsim.a
viz=$out/libviz.a
objects=$out/obj/full
found=0
mkdir -p build
say() { echo "lint: $*"; found=1; }

# --- layers ---
.ci/layers.py "$objects" "${2:-.lto.o}" || found=1
sources=$(find sim viz lua -name '*.[ch]' | sort)
for file in $(grep -lE '^#include <(SDL|cairo)' -r sim viz lua --include='*.[ch]' | grep -v '^viz/sdl/'); do
    say "$file includes SDL or cairo; only viz/sdl may"
done

# --- symbols the libraries must not need ---
forbidden='^(time|clock|clock_gettime|gettimeofday|localtime|gmtime|rand|srand|random|drand48|getenv|open|openat|fopen|fopen64|freopen|socket|connect|bind|read|write|recv|send|fork|pthread_create|nanosleep|usleep|sleep|lua_.*|luaL_.*|SDL_.*|pango_.*|cairo_.*)$'
inexact='^(a?sinh?|a?cosh?|a?tanh?|atan2|sincos|pow|exp|exp2|expm1|log|log2|log10|log1p|cbrt|hypot)[fl]?$' # their last digit differs between C libraries
for archive in "$viz" "$lib"; do
    [ -f "$archive" ] || continue
    [ "$archive" = "$viz" ] || forbidden="$forbidden|$inexact"
    # Without link-time optimisation, the calls between the library's own files are listed too.
    own=$(nm -g --defined-only "$archive" 2>/dev/null | awk '{print $3}' | grep -E "$forbidden")
    for symbol in $(nm -u "$archive" 2>/dev/null | awk '{print $2}' | grep -E "$forbidden" | grep -vxF "$own" | sort -u); do
        say "$archive calls $symbol, which a run must not depend on"
    done
done

for call in $(find lua -name '*.c' | sort | sed "s|\(.*\)c$|$objects/\1o|" | xargs nm -uPA | awk -v inexact="$inexact" '$2 ~ inexact { print $1 $2 }'); do
    object=${call#"$objects"/}
    say "${object%.o:*}.c calls ${call##*:}, whose result depends on the C library; sim/base/elementary.h has exact functions"
done

# --- comments ---
documents=$(find . \( -path ./build -o -path ./node_modules -o -path ./.git \) -prune -o -name '*.md' -print | sed 's|.*/||')
for cited in $(grep -rohE --include='*.[ch]' --include='*.def' --include='*.lua' --include='*.sh' '[a-z0-9][a-z0-9_-]*\.md' sim viz lua tests | sort -u | grep -vxF "$documents"); do
    say "a comment cites $cited, which is not there: $(grep -rlF --include='*.[ch]' --include='*.def' --include='*.lua' --include='*.sh' "$cited" sim viz lua tests | head -1)"
done
# A header with a list of the files beside it ( *   name.c  what it does) names each that has no header of its own.
for folder in $(printf '%s\n' "$sources" | xargs dirname | sort -u); do
    heads=$(find "$folder" -maxdepth 1 -name '*.h')
    [ -n "$heads" ] || continue
    # shellcheck disable=SC2086
    opening=$(awk 'FNR == 1 { open = 1 } open { print } /\*\// { open = 0 }' $heads)
    [ "$(printf '%s\n' "$opening" | grep -cE '^ \*   [a-z_]+\.[ch] ')" -ge 5 ] || continue
    for file in "$folder"/*.c; do
        name=${file##*/}
        [ -f "${file%.c}.h" ] || printf '%s\n' "$opening" | grep -qE "(^|[^a-z_])${name%.c}\.c" || say "no header of $folder lists $name"
    done
    for name in $(printf '%s\n' "$opening" | grep -E '^ \*   [a-z_]+\.[ch] ' | grep -oE '[a-z_]+\.[ch]\b' | sort -u); do
        [ -n "$(find "$folder" -name "$name")" ] || say "a header of $folder lists $name, which is not there"
    done
done

# --- the list of hot files ---
while read -r file; do
    [ -f "$file" ] || say ".packaging/hot.txt lists $file, which does not exist; give its new path, or it is no longer optimised"
done <.packaging/hot.txt

# --- width ---
# shellcheck disable=SC2046
awk 'length($0) > 120 { printf "%s:%d: line of %d columns; 120 are allowed\n", FILENAME, FNR, length($0) }' \
    $(find sim viz lua tests -name '*.[ch]' | sort) >build/lint.width
while read -r line; do say "$line"; done <build/lint.width

# --- words ---
words() { # pattern, sentence, files...
    pattern=$1 sentence=$2
    shift 2
    hits=$(grep -nE "$pattern" "$@" /dev/null 2>/dev/null | cut -d: -f1,2 | sort -u)
    for hit in $hits; do say "$hit: $sentence"; done
}
# shellcheck disable=SC2086
words '#include <assert\.h>' "assert.h is not used here; SIM_ASSERT is" $sources
# shellcheck disable=SC2086
words '(^|[^a-z_])(sprintf|strcpy|strcat|gets|alloca|setjmp|longjmp)\(' "this function is not allowed" $sources
# shellcheck disable=SC2086
words '(^|[^a-z_])(malloc|calloc|realloc|free)\(' "allocation goes through mem.h" $(printf '%s\n' $sources | grep -vE '^sim/base/mem\.c$|^viz/sdl/|^viz/app/|^viz/screens/[a-z]*/control/|^viz/cli/|^viz/os/(files|options|pool|scenarios)\.c$')
# shellcheck disable=SC2086
words 'T''ODO|F''IXME|(^|[^X])X''XX([^X]|$)' "unfinished work without an issue" $sources # not a template of mkstemp
# shellcheck disable=SC2086
words '(^|[^a-z_"])(float|double) ' "no floating point in simulation state (files of scores may have some: see the list in .ci/lint.sh)" $(find sim -name '*.[ch]' | grep -vE '^sim/analysis/export/json\.|^sim/analysis/(sweep|drill|branch)/|^sim/base/(elementary|wide)\.|^sim/store/(number|grisu|types/(zset|geohash|hll|dict|geo_|angle))|^sim/commands/(timeout|types/(cmd_z|cmd_geo|cmd_sort|hll))|^sim/rdb/(rdb|image)|^sim/server/admin/debug|^sim/plan/' | sort)

# --- portability; tests/e2e/packaging/portable_build.sh also runs the build's tools in other implementations ---
portable=$(printf '%s\n' Makefile lua/*/*.mk .packaging/*.mk .packaging/*.sh | grep -vE '/(deb|dist)\.sh$') # those need Debian
options='( +-[A-Za-z0-9]+)* +-[A-Za-z]*'
for use in '(tac|timeout|realpath|md5sum|shuf|stat|gawk) ' 'echo -[en]' 'gensub\(' 'head -[nc] *-' \
    "(cat|cp|cut|date|grep|head|ln|mkdir|mktemp|mv|od|rm|sed|sort|tail|touch|tr|wc|xargs)$options-[a-z]" \
    "sed${options}[irsz]" "grep${options}[Pz]" "(cp|mv|ln|install)${options}[DtTu]" "(date|xargs)${options}d" \
    "(od|base64)${options}w" 'find .* -(printf|regextype)' "sed '[^']*[^\\]\\\\[+?|sSwWb<>]"; do
    # shellcheck disable=SC2086
    words "^([^#]*[^-a-z_./#])?$use" "this tool or option is not portable; use what POSIX specifies" $portable
done

[ "$found" = 0 ] && echo "lint: layers, symbols, comments, width, words and portability are as they should be"
exit $found
