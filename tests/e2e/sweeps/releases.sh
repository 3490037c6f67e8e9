#!/bin/sh
# Results of several releases are combined with a warning, and without a claim about what some runs did not measure.
#   tests/e2e/sweeps/releases.sh BUILD
set -u
suite=releases
stored=$PWD/tests/released/stored
release=$(.packaging/version.sh)
. tests/e2e/wants.sh

# mixes RELEASE ARGUMENTS...
mixes() {
    other=$1
    shift
    wants 0 "$@"
    tr '\n' ' ' <err | tr -s ' ' >warning
    for name in "$other" "$release"; do holds "$*: no warning names $name" grep -qF "\"$name\"" warning; done
}
is_silent() {
    wants 0 "$@"
    holds "$*: $(cat err)" test ! -s err
}

# --- sweeps ---
old="1.2 or earlier"
cp "$stored/part1/scenario.lua" outage.lua
is_silent sweep outage.lua --seeds 1..12 --shard 2/2 -o new
is_silent merge "$stored/part1" "$stored/part2" -o old
is_silent sweep outage.lua --seeds 1..12 --resume -o old
holds "old runs get the current release" test "$(grep -c ",$old\$" old/results.csv)" = 12
mixes "$old" merge "$stored/part1" new -o mixed --complete
holds "a value of six runs is claimed for twelve" grep -qE '^lost_keys +6 ' out
holds "the table lacks the releases" test "$(grep -c ",$release\$" mixed/results.csv)" = 6
mixes "$old" merge mixed -o again
mixes "$old" merge old new -o overlapping
cp -R "$stored/part1" resumed
mixes "$old" sweep outage.lua --seeds 1..12 --resume -o resumed
holds "resuming and merging differ" cmp resumed/results.jsonl mixed/results.jsonl
cp -R new later
sed 's/"release":"[^"]*"/"release":"99.0"/' new/results.jsonl >later/results.jsonl
mixes 99.0 sweep outage.lua --seeds 1..12 --resume -o later

# --- drills: only the failure of n1 keeps a run without measures ---
cp -R "$stored/drill" drill
cp drill/scenario.lua whole.lua
sed 1q "$stored/drill/results.jsonl" >drill/results.jsonl
mixes "$old" drill whole.lua --faults nodes --seeds 1..2 --resume -o drill --json drill.json
holds "the table has counts that one run lacks" grep -qE '6 of 6 .* s +- +-$' out
holds "the JSON has counts that one run lacks" test "$(grep -c '"discarded"' drill.json)" = 5
holds "the JSON lacks the releases" grep -q "\"releases\":.*\"$old\"" drill.json
mixes "$old" merge drill -o drill-again

# --- the view ---
if command -v pdftotext >/dev/null; then
    for each in mixed:1 drill:1 old:0; do
        wants 0 render "${each%:*}" -o view.pdf
        holds "$each: the header is wrong" test "$(pdftotext view.pdf - | grep -ci 'mixed releases')" = "${each#*:}"
    done
else
    skip "the headers of mixed results need pdftotext"
fi

verdict "results of several releases"
