#!/bin/sh
# The bands of the cluster figure at every episode of plain and random scenarios (build/beats --bands).
# THOROUGH=1 gives each scenario five seeds, and adds random ones and 2,000 nodes.
#   tests/e2e/view/bands.sh BUILD
set -u
suite=bands
beats=$PWD/$1/beats
root=$PWD
seeds=1 stories=42 primaries=500 # in story 42, a note has no free place beside a ribbon
[ -z "${THOROUGH:-}" ] || seeds=5 stories=150 primaries=1000
. tests/e2e/wants.sh

passes() {
    checks=$((checks + 1))
    "$beats" "$@" >out 2>&1 || fail "$*: $(cat out)"
}

for scenario in "$root"/tests/scenarios/plain/*.lua; do
    is_selected "${scenario#"$root"/}" || continue
    case $scenario in
    */manual-failover-* | */scale-* | */fragments-*) passes "$scenario" --bands planned --seeds "$seeds" ;;
    *) passes "$scenario" --bands any --seeds "$seeds" ;;
    esac
done
[ -z "${SCENARIO:-}" ] || verdict "bands"
passes "$root/tests/scenarios/random-story.lua" --bands any --seeds "$stories"
holds "fewer than 100 writes were probed" grep -Eq '[0-9]{3} probes' out
passes "$root/tests/beats/states.lua" --bands any
passes "$root/tests/beats/states.lua" --bands any --set primaries=8 --set replicas=2 --set zones=3
passes "$root/tests/beats/states.lua" --bands any --set primaries=26
passes "$root/tests/beats/large.lua" --bands any --set primaries="$primaries"

"$beats" "$root/tests/scenarios/plain/one-way-6.lua" --bands planned >out
holds "the colour of harm is not found in a partition" grep -q 'colour of harm' out
verdict "bands"
