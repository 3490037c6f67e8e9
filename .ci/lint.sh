#!/bin/sh
# The lints of this project, one sentence a finding; exit status 1 when there is one.
#   layers      which folder may include which (the arrows of docs/internals/architecture.md)
#   symbols     the library calls no clock, file, socket, random number or environment
#   width       lines of at most 120 columns
#   comments    documents that comments cite exist; the list of a folder's files is complete
#   words       no assert.h, sprintf, strcpy, malloc outside sim/base; no unfinished work
set -u
cd "$(dirname "$0")/.." || exit 2
lib=${1:-build/libsim.a}
viz=${2:-build/libviz.a}
found=0
mkdir -p build
say() { echo "lint: $*"; found=1; }

# --- layers: "folder: folders it may include from"; its own is always allowed ---
layers="
sim/base:
sim/engine: sim/base
sim/net: sim/base sim/engine
sim/trace: sim/base
sim/cluster: sim/base sim/trace
sim/store: sim/base sim/trace sim/cluster
sim/repl: sim/base sim/trace sim/cluster sim/store
sim/server: sim/base sim/trace sim/cluster sim/store sim/repl
sim/client: sim/base sim/trace sim/cluster sim/measure
sim/plan: sim/base
sim/world: sim/base sim/engine sim/net sim/trace sim/cluster sim/store sim/repl sim/server sim/client
sim/check: sim/base sim/trace
sim/export: sim/base sim/trace
sim/measure: sim/base sim/trace sim/cluster
sim/sweep: sim/base sim/trace sim/measure sim/export
sim/future: sim/export sim/base sim/trace sim/check sim/measure sim/sweep sim/world
sim/twin: sim/base sim/trace sim/cluster
sim/marks: sim/base sim/trace sim/export
sim/retell: sim/base sim/trace sim/cluster sim/store sim/client sim/world sim/twin
sim/gateway: sim/base sim/trace sim/world
sim/cli: sim/base sim/trace sim/gateway sim/world sim/check sim/export sim/cluster sim/measure sim/sweep sim/future sim/twin sim/retell sim/marks lua lua/redis lua/exam viz/os
lua: sim/base sim/trace sim/cluster sim/store sim/server sim/net sim/world sim/plan sim/check sim/measure sim/future sim/twin sim/retell lua/redis
lua/redis: sim/base sim/store sim/server lua
lua/exam: sim/base sim/trace sim/world lua
viz/os: sim/base
viz/draw: sim/base
viz/ui: sim/base viz/draw
viz/model: sim/base sim/trace
viz/scene: sim/base sim/trace sim/cluster sim/measure viz/draw viz/ui viz/model viz/scene/stage viz/scene/slots viz/scene/dock viz/scene/pictures
viz/scene/stage: sim/base sim/trace sim/cluster viz/draw viz/ui viz/model viz/scene viz/scene/pictures
viz/scene/slots: sim/base sim/trace sim/cluster sim/measure viz/draw viz/ui viz/model viz/scene viz/scene/pictures
viz/scene/dock: sim/base sim/trace sim/cluster sim/measure viz/draw viz/ui viz/model viz/scene
viz/scene/pictures: sim/base sim/trace sim/cluster viz/draw viz/ui viz/model viz/scene
viz/sdl: sim/base viz/os viz/draw
viz/plot: sim/base sim/trace sim/measure viz/draw viz/ui
viz/cloud: sim/export sim/base sim/sweep viz/draw viz/ui
viz/drill: sim/base sim/sweep viz/draw viz/ui
viz/exam: sim/base lua lua/exam viz/draw viz/ui
viz/futures: sim/base sim/trace sim/measure sim/sweep sim/future viz/draw viz/ui viz/model viz/scene
viz/web: sim/base sim/trace viz/scene viz/app
viz/app: sim/base sim/gateway sim/trace sim/world sim/cluster sim/net sim/measure sim/future sim/retell lua lua/exam lua/redis viz/cloud viz/drill viz/exam viz/plot viz/futures viz/draw viz/ui viz/model viz/scene viz/scene/dock viz/sdl viz/os
"
sources=$(find sim viz lua -name '*.[ch]' | sort)
# shellcheck disable=SC2086
awk -v layers="$layers" '
    BEGIN {
        count = split(layers, lines, "\n")
        for (i = 1; i <= count; i++) {
            at = index(lines[i], ":")
            if (at) allowed[substr(lines[i], 1, at - 1)] = substr(lines[i], at + 1) " "
        }
    }
    FNR == 1 {
        folder = FILENAME
        sub("/[^/]*$", "", folder)
        if (!(folder in allowed)) print FILENAME ": folder " folder " is not in the list of layers"
    }
    /^#include "/ && folder in allowed {
        included = $2
        gsub("\"", "", included)
        if (!sub("/[^/]*$", "", included) || included == folder) next
        if (index(allowed[folder], " " included " ") == 0 && !seen[FILENAME, included]++)
            print FILENAME " includes from " included "; " folder " may include from:" (allowed[folder] == " " ? " nothing else" : allowed[folder])
    }
' $sources >build/lint.layers
while read -r line; do say "$line"; done <build/lint.layers
for file in $(grep -lE '^#include <(SDL|cairo)' -r sim viz lua --include='*.[ch]' | grep -v '^viz/sdl/'); do
    say "$file includes SDL or cairo; only viz/sdl may"
done

# --- symbols the libraries must not need ---
forbidden='^(time|clock|clock_gettime|gettimeofday|localtime|gmtime|rand|srand|random|drand48|getenv|open|openat|fopen|fopen64|freopen|socket|connect|bind|read|write|recv|send|fork|pthread_create|nanosleep|usleep|sleep|lua_.*|luaL_.*|SDL_.*|TTF_.*|cairo_.*)$'
inexact='^(a?sinh?|a?cosh?|a?tanh?|atan2|sincos|pow|exp|exp2|expm1|log|log2|log10|log1p|cbrt|hypot)[fl]?$' # their last digit differs between C libraries
for archive in "$viz" "$lib"; do
    [ -f "$archive" ] || continue
    [ "$archive" = "$viz" ] || forbidden="$forbidden|$inexact"
    for symbol in $(nm -u "$archive" 2>/dev/null | awk '{print $2}' | grep -E "$forbidden" | sort -u); do
        say "$archive calls $symbol, which a run must not depend on"
    done
done

for source in $(find lua -name '*.c' | sort); do
    for symbol in $(nm -u "${lib%/*}/obj/${source%.c}.o" | awk '{print $2}' | grep -E "$inexact"); do
        say "$source calls $symbol, whose result depends on the C library; lua/elementary.h has exact functions"
    done
done

# --- comments ---
for cited in $(grep -rohE --include='*.[ch]' --include='*.def' --include='*.lua' --include='*.sh' '[a-z][a-z-]*\.md' sim viz lua tests | sort -u); do
    [ -n "$(find . -name "$cited" -not -path './build/*' -not -path './node_modules/*' | head -1)" ] || say "a comment cites $cited, which is not there: $(grep -rlF --include='*.[ch]' --include='*.def' --include='*.lua' --include='*.sh' "$cited" sim viz lua tests | head -1)"
done
# A header with a list of the files beside it ( *   name.c  what it does) names each that has no header of its own.
for folder in $(printf '%s\n' "$sources" | xargs -n1 dirname | sort -u); do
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
words '(^|[^a-z_])(malloc|calloc|realloc|free)\(' "allocation goes through mem.h" $(printf '%s\n' $sources | grep -vE '^sim/base/mem\.c$|^viz/sdl/|^viz/app/|^sim/cli/')
# shellcheck disable=SC2086
words 'T''ODO|F''IXME|X''XX' "unfinished work without an issue" $sources
# shellcheck disable=SC2086
words '(^|[^a-z_"])(float|double) ' "no floating point in simulation state (files of scores may have some: see the list in .ci/lint.sh)" $(find sim -name '*.[ch]' | grep -vE '^sim/cli/|^sim/export/json\.|^sim/sweep/|^sim/future/|^sim/store/(zset|geohash|hll|number|dict|cmd_z|cmd_geo|cmd_sort|rdb|image|timeout|geo_|angle)|^sim/server/debug|^sim/plan/' | sort)

[ "$found" = 0 ] && echo "lint: layers, symbols, comments, width and words are as they should be"
exit $found
