#!/bin/sh
# The run screen at 300 nodes, and with a second argument at 2,000: its frames, its first picture and its keys.
# Then a reload beside `slotscope run`, its frames with 3 million keys, and the cost of messages from 6 nodes on; with a second argument also their memory at 1,000 nodes.
# Usage: walkthrough.sh BUILD_FOLDER [long]
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

for scenario in tests/scenarios/plain/zone-cut-300.lua ${2:+tests/bench/workloads/two-thousand.lua}; do
    "$1/slotscope" run "$scenario" --quiet --trace "$work/stored.trace"
    for input in "$scenario" "$work/stored.trace"; do
        printf '\n== the run screen with %s\n' "${input##*/}"
        "$1/bench_play" "$input" --walkthrough
        "$1/bench_play" "$input" --keys
    done
done
for scenario in tests/scenarios/plain/one-way-6.lua tests/scenarios/plain/split-100.lua tests/scenarios/plain/zone-cut-300.lua; do
    printf '\n== reloading %s\n' "${scenario##*/}"
    "$1/bench_play" "$scenario" --reload --small | tee "$work/reload"
    moment=$(awk 'NR == 1 { print $NF }' "$work/reload")
    ("$1/slotscope" run "$scenario" --until "$moment" >/dev/null || true; times) | awk -F '[ms ]' 'END {
        printf "%-52s %10.0f\n", "ms of slotscope run up to that moment", 1000 * (60 * ($1 + $4) + $2 + $5) }'
done
printf '\n== the run screen with 3 million keys\n'
"$1/bench_play" tests/bench/workloads/keys.lua --walkthrough
for scenario in tests/scenarios/plain/one-way-6.lua tests/scenarios/plain/split-100.lua tests/scenarios/plain/zone-cut-300.lua \
    ${2:+tests/bench/workloads/two-thousand.lua}; do
    printf '\n== messages on the run screen with %s\n' "${scenario##*/}"
    "$1/bench_play" "$scenario" --messages
done
for option in ${2:+--walkthrough --no-messages}; do
    printf '\n== memory with 1,000 nodes, %s\n' "$option"
    "$1/bench_play" --walkthrough --small nodes=1000 "$option" | grep MiB
done
