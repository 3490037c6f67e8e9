#!/bin/sh
# `make same-traces`: runs scenarios with the program of an older commit and with today's, and compares the trace files byte
# for byte. Exit status 1 when one differs; its two traces stay in OUT/same. Both programs use this machine's libzstd, so equal
# traces have equal bytes. If the older program writes another format, the records are compared as JSON lines instead.
#   .ci/same-traces.sh OUT COMMIT
# Lessons, incidents, drills and random scripts are those of the older commit, which both programs understand; tests/scenarios/same has more trouble.
set -eu
out=$1
base=$2
tree=$(.ci/base.sh "$out" "$base" slotscope)
old=$tree/slotscope
new=$out/slotscope
tree=${tree%/"$out"}
work=$out/same
rm -rf "$work"
mkdir -p "$work"
equal=0
different=0
without=0

# The first section of a trace, HEAD, names the program. If the names differ, the comparison begins behind it.
named=yes
name_of() { "$1" --version | cut -d ' ' -f 1,2; } # without the commit, which is not in traces
if [ "$(name_of "$old")" != "$(name_of "$new")" ]; then
    named=no
    echo "the programs call themselves \"$(name_of "$old")\" and \"$(name_of "$new")\": the headers of the traces are not compared"
fi
head_end() { # magic 8, version 4, tag 4, length 8, the payload, checksum 8
    echo $((24 + $(od -A n -t u8 -j 16 -N 8 "$1") + 8))
}
# TRACE: into TRACE.json, without the header line. Format 2 does not keep the order of the failure reports of one message.
records_of() {
    reports='"type":"REPORT_(ADDED|REMOVED)"'
    "$new" run "$1" --json "$1.lines" >/dev/null || return 1
    {
        tail -n +2 "$1.lines" | grep -vE "$reports"
        grep -E "$reports" "$1.lines" | cut -d , -f 2- | sort
    } >"$1.json"
}
how="byte for byte"
same_bytes() {
    if ! cmp -s -n 12 "$1" "$2"; then
        how="record for record (their formats differ)"
        records_of "$1" && records_of "$2" && cmp -s "$1.json" "$2.json"
    elif [ $named = yes ]; then cmp -s "$1" "$2"; else cmp -s -i "$(head_end "$1"):$(head_end "$2")" "$1" "$2"; fi
}

compare() { # SCENARIO OPTIONS...
    old_status=0
    new_status=0
    rm -f "$work/old" "$work/new"
    "$old" run "$@" --quiet --trace "$work/old" >"$work/old.text" 2>&1 || old_status=$?
    "$new" run "$@" --quiet --trace "$work/new" >"$work/new.text" 2>&1 || new_status=$?
    if [ $old_status != $new_status ]; then
        different=$((different + 1))
        echo "different: $*: exit status $old_status, now $new_status: $(head -n 1 "$work/new.text")"
    elif [ ! -e "$work/old" ] && [ ! -e "$work/new" ]; then
        without=$((without + 1))
        echo "no trace from either program: $*: $(head -n 1 "$work/new.text")"
    elif same_bytes "$work/old" "$work/new"; then
        equal=$((equal + 1))
    else
        different=$((different + 1))
        mv "$work/old" "$work/$different.old.trace"
        mv "$work/new" "$work/$different.new.trace"
        echo "different: $*: $work/$different.old.trace, $work/$different.new.trace"
    fi
}

for seed in 1 2 3; do
    for level in 1 2; do
        for scenario in "$tree"/scenarios/lessons/*.lua "$tree"/scenarios/incidents/*.lua tests/scenarios/same/*.lua; do
            [ ! -f "$scenario" ] || compare "$scenario" --seed $seed --level $level
        done
    done
    compare tests/scenarios/same/trouble.lua --seed $seed --set primaries=12
    compare "$tree/scenarios/drills/zones-60.lua" --seed $seed
done
chaos=$(find "$tree/tests" -name chaos.lua)
for seed in 1 2 3 4 5 6 7 8; do compare "$chaos" --seed $seed; done
rm -f "$work"/old* "$work"/new*

echo "$equal traces are equal $how, $different differ"
[ $without = 0 ] || echo "$without runs gave no trace with either program"
[ $different = 0 ] && [ $equal -gt 0 ]
