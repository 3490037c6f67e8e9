#!/bin/sh
# The whole run screen can be read from the last row, and holds still (tests/beats/screen.h).
# THOROUGH=1 has 100 random runs of each kind instead of 12, the costly drills, and runs of 1,000 and 2,000 nodes.
#   tests/e2e/view/screen.sh BUILD
set -u
suite=screen
beats=$PWD/$1/beats
root=$PWD
runs=12
[ -z "${THOROUGH:-}" ] || runs=100
. tests/e2e/wants.sh

# passes_from FIRST_SEED SCENARIO [OPTION...]
passes_from() {
    checks=$((checks + 1))
    first=$1
    shift
    "$beats" "$@" --screen "$first" >out 2>&1 || fail "$*: $(cat out)"
    grep 'a median of' out || fail "$*: the run screen was not shown"
}
passes() { passes_from 1 "$@"; }

"$beats" "$root/scenarios/examples/crash.lua" --screen 1 --damaged >damaged 2>&1
for finding in 'words are too many' 'has only 17.0 px' 'overprints' 'is covered' 'caption has a size' 'caption changes' \
    'moved or vanished' 'move without a reason' 'n2 is drawn 2 times' 'n1 cannot be clicked' 'meter is not'; do
    holds "build/beats does not report: $finding" grep -q "$finding" damaged
done

for folder in examples defects drills experiments; do
    for scenario in "$root/scenarios/$folder"/*.lua; do
        case ${THOROUGH:-}:$scenario in
        */library.lua | :*/big-300.lua | :*/night.lua) ;;
        :*/large-cluster.lua) passes "$scenario" --set shards=30 --set crashes=10 ;;
        *) passes "$scenario" ;;
        esac
    done
done
passes "$root/tests/beats/random-screen.lua" --seeds "$runs"
passes "$root/tests/beats/random-operation.lua" --seeds "$runs"
for primaries in ${THOROUGH:+500 1000}; do passes "$root/tests/beats/random-screen.lua" --set primaries="$primaries"; done
# These runs have a second candidate, two winners, and changing FAIL marks.
for seed in 24 32 44; do passes_from "$seed" "$root/tests/beats/random-screen.lua" --seeds "$seed"; done
# A replaced primary keeps some slots: with its successor's epoch, or more slots than its successor.
for seed in 14 80; do passes_from "$seed" "$root/tests/beats/random-operation.lua" --seeds "$seed"; done
verdict "screens"
