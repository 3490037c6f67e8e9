#!/bin/sh
# The published experiments, on small clusters: the effects that their guide pages explain.
#   tests/e2e/sweeps/experiments.sh BUILD
set -u
suite=experiments
experiments=$PWD/scenarios/experiments
. tests/e2e/wants.sh

# play EXPERIMENT CRASHES OPTIONS...
play() {
    name=$1 crashes=$2
    shift 2
    wants 0 run "$experiments/$name.lua" --story --set shards=16 --set crashes="$crashes" "$@"
}
# result NAME: the whole part of that report of the last run
result() { sed -n "s/^ *report  $1 = \([0-9]*\).*/\1/p" out; }

play split-votes 7
holds "a fast network needs a second round of elections" test "$(result 'promoted within 60 s')" = 7
play split-votes 7 --set fsync=200ms
holds "no votes are split with slow disks" test "$(result elections)" -gt 7
play split-votes 7 --set latency=100ms
holds "no replica waits for a second round on a slow network" test "$(result 'promoted within 60 s')" -lt 7
play split-votes 7 --set latency=100ms --profile valkey-9.1
holds "Valkey waits for a second round" test "$(result 'promoted within 60 s')" = 7
play split-votes 7 --set latency=30ms --set ranked=true
holds "ranked elections do not recover" test "$(result recovered)" = 1

play large-cluster 7
near_half=$(result recovery)
play large-cluster 1
holds "one crash takes as long as seven" test "$(result recovery)" -lt "$near_half"
play large-cluster 7 --set immediate=false
holds "a shard has no primary" test "$(result 'shards without a primary')" = 0

for name in split-votes large-cluster; do
    wants 2 run "$experiments/$name.lua" --set shards=16 --set crashes=8
    holds "$name accepts the loss of the quorum" grep -q "less than half" err
done
verdict "the experiments"
