#!/bin/sh
# The chips and node labels of the cluster figure, compared with the simulator in random runs (build/beats --labels).
# THOROUGH=1 has 150 runs instead of 5, and more large ones.
#   tests/e2e/view/labels.sh BUILD
set -u
suite=labels
beats=$PWD/$1/beats
root=$PWD
stories=5 large=1
[ -z "${THOROUGH:-}" ] || stories=150 large=20
. tests/e2e/wants.sh

# passes_from FIRST_SEED SCENARIO [OPTION...]
passes_from() {
    checks=$((checks + 1))
    first=$1
    shift
    "$beats" "$@" --labels "$first" >out 2>&1 || fail "$*: $(cat out)"
    holds "$*: fewer than 100 labels were checked" grep -Eq '[0-9]{3} labels' out
}
passes() { passes_from 1 "$@"; }

passes "$root/tests/beats/blocked-reshard.lua"
passes "$root/tests/beats/two-winners.lua"
passes "$root/tests/beats/lost-elections.lua"
passes "$root/tests/beats/many-suspects.lua" --seeds 2
passes "$root/tests/scenarios/random-story.lua" --seeds "$stories"
passes "$root/tests/scenarios/random-story.lua" --seeds "$large" --set primaries=30
# A source loses its slots in the first run. In the others, the arrow of a migration passes the texts in a zone's row.
for seed in 37 43 116; do passes_from "$seed" "$root/tests/scenarios/random-story.lua" --seeds "$seed"; done
verdict "labels"
