#!/bin/sh
# Other builds give the same trace bytes as gcc -O2; another seed gives another trace.
#   tests/e2e/packaging/compilers.sh BUILD NAME...       BUILD holds the release program. NAME: a MODE of make, or clang-O2
set -u
out=$1
shift
scenario=scenarios/lessons/09-anatomy-of-a-failover.lua
arithmetic=tests/scenarios/scripts/good/arithmetic.lua
folder=build/same
status=0
unset MAKEFLAGS MFLAGS MAKELEVEL MODE CC CFLAGS
mkdir -p "$folder"
say() { echo "compilers: $*"; }

# trace NAME PROGRAM SEED
trace() {
    "$2" run "$scenario" --seed "$3" --trace "$folder/$1.trace" --quiet >"$folder/$1.log" 2>&1 &&
        "$2" run "$arithmetic" --trace "$folder/$1-arithmetic.trace" --quiet >"$folder/$1.log" 2>&1 && return
    say "$1: the run failed: $(head -c 300 "$folder/$1.log")"
    status=1
}
# compare NAME PROGRAM MAKE-ARGUMENTS...
compare() {
    name=$1 program=$2
    shift 2
    if ! make -j"$(.packaging/cores.sh)" --no-print-directory "$@" "$program" >"$folder/$name.log" 2>&1; then
        say "$name does not build: $(grep -m 1 -E 'error:|undefined' "$folder/$name.log")"
        status=1
        return
    fi
    trace "$name" "$program" 7
    if ! cmp -s "$folder/gcc-O2-arithmetic.trace" "$folder/$name-arithmetic.trace"; then
        say "gcc-O2 and $name: different traces of $arithmetic"
        status=1
    fi
    if cmp -s "$folder/gcc-O2.trace" "$folder/$name.trace"; then
        say "gcc-O2 and $name: the same trace, $(wc -c <"$folder/$name.trace") bytes"
    else
        say "gcc-O2 and $name: different traces, $folder/gcc-O2.trace and $folder/$name.trace"
        status=1
    fi
}

trace gcc-O2 "$out/slotscope" 7
for build; do
    case $build in
    clang-O2) compare clang-O2 build/same/clang-O2/slotscope OUT=build/same/clang-O2 WARN=-w CC=clang-22 ;;
    *) compare "$build" "build/$build/slotscope" MODE="$build" ;;
    esac
done
trace other "$out/slotscope" 8
if cmp -s "$folder/gcc-O2.trace" "$folder/other.trace"; then
    say "seed 8 gives the trace of seed 7"
    status=1
fi
exit $status
