#!/bin/sh
# A run with real clients becomes a scenario that anybody can run: redis-cli forms a cluster, writes, moves slots and breaks
# nodes; then `slotscope run TRACE --lua` prints what it did, and the printed scenario leads to the same cluster.
#   [PORT=17700] tests/real/gateway/codegen.sh BUILD
set -u
suite=retell
. tests/e2e/wants.sh
port=${PORT:-17700}

cat >fresh.lua <<'END'
title "Six fresh nodes"
cluster { primaries = 3, replicas = 1, node_timeout = "1s", repl_diskless_sync_delay = 0 }
END
"$program" serve fresh.lua --port "$port" --record friday.trace >serve.log 2>&1 &
server=$!
trap 'kill "$server" 2>/dev/null; rm -rf "$work"' EXIT
trap 'exit 1' INT TERM

# at NODE COMMAND...
at() {
    place=$((port + $1 - 1))
    shift
    redis-cli -c -p $place "$@"
}
# until_so NODE PATTERN: until a line of its CLUSTER NODES is so
until_so() {
    checks=$((checks + 1))
    for _ in $(seq 100); do
        at "$1" CLUSTER NODES 2>/dev/null | grep -qE "$2" && return
        sleep 0.1
    done
    fail "n$1 does not see \"$2\": $(at "$1" CLUSTER NODES)"
}
for _ in $(seq 50); do at 6 PING >/dev/null 2>&1 && break; sleep 0.1; done

nodes=""
for i in 0 1 2 3 4 5; do nodes="$nodes 127.0.0.1:$((port + i))"; done
# shellcheck disable=SC2086
redis-cli --cluster create $nodes --cluster-replicas 1 --cluster-yes >create.log 2>&1 || fail "create: $(tail -3 create.log)"
sleep 2
at 1 SET foo bar >/dev/null
at 1 SET "two words" 'a "quoted" value' >/dev/null
redis-cli --cluster reshard 127.0.0.1:"$port" --cluster-from "$(at 1 CLUSTER MYID)" --cluster-to "$(at 2 CLUSTER MYID)" \
    --cluster-slots 50 --cluster-yes >reshard.log 2>&1 || fail "reshard: $(tail -3 reshard.log)"
sleep 1
at 2 SLOTSCOPE KILL n1 >/dev/null
until_so 2 ":$port@.* master,fail"
until_so 2 " master - .* connected 50-5460"
sleep 2 # the scenario has the same faults, and its failover may come a second later
at 2 SLOTSCOPE RESTART n1 >/dev/null
until_so 2 ":$port@.* slave .* connected"
at 2 SLOTSCOPE CUT n3 >/dev/null
until_so 2 ":$((port + 2))@.* master,fail"
sleep 3
at 2 SLOTSCOPE HEAL >/dev/null
until_so 2 ":$((port + 2))@.* slave .* connected"
at 2 SLOTSCOPE ADDNODE >/dev/null
sleep 0.3
at 7 CLUSTER MEET 127.0.0.1 "$port" >/dev/null
until_so 2 ":$((port + 6))@.* master - .* connected"
sleep 2
at 2 SLOTSCOPE ADDNODE $((port + 20)) "appendonly yes" "enable-protected-configs yes" >/dev/null
holds "n8 has not its redis.conf" test "$(at 21 CONFIG GET appendonly | tail -1)" = yes
holds "enable-protected-configs has no effect" test "$(at 21 CONFIG SET dbfilename other.rdb)" = OK
holds "n8 is not on its port" test "$(at 2 SLOTSCOPE NODES | tail -1)" = "n8 $((port + 20)) running"

# who is who, without times, epochs and the mark of the node that says it
shape() { grep -E '^ *[0-9a-f]{40} ' | sed -E 's/myself,//' | awk '{ $5 = $6 = $7 = ""; print }' | sort; }
at 2 CLUSTER NODES | shape >recorded
kill -INT "$server"
wait "$server"

wants 0 run friday.trace --lua
cp out friday.lua
holds "requests that write are not told" grep -qF 'c.n3:call "SET foo bar"' friday.lua
holds "slots that went are not told" grep -qF ':reshard { slots = "0-49", to = c.n2 }' friday.lua
echo 'print(find("n2"):nodes())' >>friday.lua
wants 0 run friday.lua --story
shape <out >again
checks=$((checks + 1))
cmp -s recorded again || fail "the scenario leads to another cluster: $(diff recorded again)"

# its faults come at the same times
faults() { grep -E '^ +[0-9.]+  (n1 .* is killed|the network is cut|the network heals|n7 starts)'; }
"$program" run friday.trace --log | faults >recorded
"$program" run friday.lua --log | faults >again
holds "there are not four faults" test "$(wc -l <recorded)" -eq 4
checks=$((checks + 1))
cmp -s recorded again || fail "the faults come at other times: $(diff recorded again)"
verdict "a record as a scenario"
