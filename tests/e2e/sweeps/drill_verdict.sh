#!/bin/sh
# `slotscope drill` gives no false all-clear, takes node lists, infers alike failures, and writes reports for a CI.
#   tests/e2e/sweeps/drill_verdict.sh BUILD
set -u
suite=drill_verdict
. tests/e2e/wants.sh

# primary NUMBER IP SLOTS; replica NUMBER IP PRIMARY
primary() { printf '%040d %s:%d@%d master - 0 0 %d connected %s\n' "$1" "$2" $((7000 + $1)) $((17000 + $1)) "$1" "$3"; }
replica() { printf '%040d %s:%d@%d slave %040d 0 0 %d connected\n' "$1" "$2" $((7000 + $1)) $((17000 + $1)) "$3" "$3"; }
# six IP...: three primaries, then their replicas
six() {
    primary 1 "$1" "${first:-0}-5000" && primary 2 "$2" 5001-10000 && primary 3 "$3" 10001-16383
    replica 4 "$4" 1 && replica 5 "$5" 2 && replica 6 "$6" 3
}
says() { holds "no line like: $1" grep -q -- "$1" out; }
# reports FILE EXPRESSION: of the JSON document `d`
reports() { holds "$1: not $2" python3 -c "import json; d = json.load(open('$1')); assert $2"; }
# repeats STATUS: the first printed command, without a window
repeats() {
    sed -n 's/^   Reproduce: //p' out | head -n 1 | sed 's/slotscope view/slotscope run/' >again.sh
    PATH=${program%/*}:$PATH sh again.sh >again 2>&1
    holds "$(cat again.sh): status $?, not $1" test $? = "$1"
}
printf 'cluster-enabled yes\ncluster-node-timeout 1000\n' >redis.conf

# --- machines ---
six 10.0.0.1 10.0.0.2 10.0.0.3 10.0.0.1 10.0.0.3 10.0.0.2 >'my nodes.txt'
wants 1 drill 'my nodes.txt' redis.conf --seeds 1 --faults zones,machines
says '^1  n1 and its replicas are on machine 10.0.0.1$'
says '^Found: n1 and its replicas'
says '^  zones: the zones of the nodes are unknown'
repeats 1
holds "the command does not play the failure" grep -q 'survives when machine 10.0.0.1 is lost' again
wants 1 drill 'my nodes.txt' redis.conf --seeds 1 --faults machines -o 'my drill' --junit 'my drill/drill.xml'
repeats 1
holds "the folder does not hold the twin" grep -q 'survives when machine 10.0.0.1 is lost' again
holds "no failed test case" grep -q 'name="Machine 10.0.0.1 is lost"><failure' 'my drill/drill.xml'
"$program" drill - --seeds 1 --faults rolling <'my nodes.txt' >out 2>&1
says '^The cluster survives the failures that were tried'
says '^  zones, machines, nodes, .*: not named in --faults'

six 10.0.0.1 10.0.0.1 10.0.0.2 10.0.0.2 10.0.0.3 10.0.0.3 >majority.txt
wants 1 drill majority.txt redis.conf --seeds 1 --faults machines
says '^1  2 of 3 primaries are on machine 10.0.0.1$'
says '^One machine is lost  *2 of 3 '

six fd00::1 fd00::2 fd00::3 fd00::1 fd00::3 fd00::2 >ipv6.txt
wants 1 drill ipv6.txt redis.conf --seeds 1 --faults machines
says '^1  n1 and its replicas are on machine fd00::1$'

six 127.0.0.1 127.0.0.1 127.0.0.1 127.0.0.1 127.0.0.1 127.0.0.1 >laptop.txt
wants 0 drill laptop.txt redis.conf --seeds 1 --faults machines,restart
says '^  machines: all nodes share one address'
wants 2 drill laptop.txt --faults machines

echo 'cluster { primaries = 3, node_timeout = "1s", formed = true }' >lone.lua
wants 1 drill lone.lua --seeds 1 --faults machines
says '^3 weak places$'
wants 1 drill lone.lua --seeds 1 --faults machines,nodes
says '^3 failures in 3 runs'
says '^  n1, n2, n3 have no running replica'

# --- before the first failure ---
first=1 six 10.0.0.1 10.0.0.2 10.0.0.3 10.0.0.4 10.0.0.5 10.0.0.6 >gap.txt
wants 1 drill gap.txt --json gap.json
says '^1  The cluster is down before any failure$'
reports gap.json "d['verdict'] == 'fails' and d['state'] == 'down' and d['runs'] == 0"
repeats 1
holds "the command does not explain the gap" grep -q 'slot 0' again
echo 'cluster-require-full-coverage no' >>redis.conf
wants 1 drill gap.txt redis.conf --seeds 1 --faults restart
says '^1  Some slots are down before any failure$'

# scenario LINE: a small cluster, and then that line
scenario() { printf 'local c = cluster { primaries = 3, replicas = 1, node_timeout = "1s", formed = true }\n%s\n' "$1" >s.lua; }
scenario 'c.n1:call("CLUSTER", "SETSLOT", 5, "MIGRATING", c.n2:call "CLUSTER MYID")'
wants 1 drill s.lua --seeds 1 --faults restart
says '^Before the first failure: degraded'
scenario 'if seed == 2 then c.n1:kill() c.n2:kill() wait "5s" end'
wants 1 drill s.lua --seeds 2 --faults restart
says '^1  Some slots are down before any failure$'

# --- other ways not to survive ---
scenario 'c.n1:call "CONFIG SET min-replicas-to-write 1" wait "2s"'
wants 1 drill s.lua --seeds 1 --faults nodes,restart
says '^1  Requests to n1 fail after a failure$'
says '^All nodes restart at once  *1 of 1 '
scenario 'expect(false, "a <b> & \1")'
wants 1 drill s.lua --seeds 1 --faults restart --junit s.xml
says '^1  An expectation of the scenario fails$'
holds "the XML is malformed" python3 -c "import xml.etree.ElementTree as t; assert 'a <b> &' in t.parse('s.xml').find('.//failure').text"

# --- missing results ---
scenario 'cluster { primaries = 3, formed = true }'
wants 1 drill s.lua --seeds 1 --faults nodes --json s.json
says '^One node crashes  *6 of 6 '
reports s.json "d['verdict'] == 'incomplete' and 'clusters' in [each['id'] for each in d['not_tried']]"
scenario 'if seed == 2 then error "broken" end'
wants 1 drill s.lua --seeds 2 --faults restart --json s.json --junit s.xml
reports s.json "d['verdict'] == 'incomplete' and d['failures'][0]['result'] == 'unknown'"
holds "no error in the XML" grep -q 'errors="1"' s.xml
scenario 'setting("fault", "none")'
wants 2 drill s.lua
wants 2 drill lone.lua --set primaries=5

# --- alike failures ---
echo 'cluster { primaries = 13, node_timeout = "1s", formed = true }' >many.lua
wants 1 drill many.lua --seeds 2 --faults nodes -o many --json grouped.json --junit grouped.xml
says '^13 weak places$'
says '^13 failures in 2 runs'
reports grouped.json "[each['inferred'] for each in d['weak_places']] == [False] + [True] * 12"
holds "not a row for each inferred failure" test "$(grep -c '"inferred":true' many/results.jsonl)" = 12
holds "the XML does not mark them" test "$(grep -c 'inferred from n1' grouped.xml)" = 12
cp many/results.jsonl before.jsonl
wants 1 drill many.lua --seeds 2 --faults nodes -o many --resume
holds "resuming changes the results" cmp many/results.jsonl before.jsonl
wants 1 drill many.lua --seeds 2 --faults nodes -o many --resume --all --json all.json
says '^13 failures in 26 runs'
for each in grouped all; do grep -o 'If n[0-9]* crashes, [0-9]* slots' $each.json >$each.txt; done
holds "inferred weak places have the slots of other nodes" cmp grouped.txt all.txt
holds "no effects were compared" test "$(wc -l <all.txt)" -eq 13
holds "--all keeps inferred rows" test "$(grep -c inferred many/results.jsonl)" = 0
echo 'local c = cluster { primaries = 13, formed = true } c[seed]:call "CONFIG SET maxclients 99"' >varied.lua
wants 1 drill varied.lua --seeds 2 --faults nodes
says '^13 failures in 26 runs'

# --- what only INFO and the configuration show ---
six 10.0.0.1 10.0.0.2 10.0.0.3 10.0.0.4 10.0.0.5 10.0.0.6 >sound.txt
printf '10.0.0.5:7005> INFO\nrole:slave\nmaster_link_status:down\nmaster_sync_in_progress:1\nmaster_sync_read_bytes:0\n' >info.txt
wants 0 drill sound.txt redis.conf --seeds 1 --faults nodes
wants 1 drill sound.txt redis.conf info.txt --seeds 1 --faults nodes
says 'INFO of n5 reports master_link_status:down'
says '^1  n5 does not take over from n2$'
wants 1 explain sound.txt info.txt
says 'Cause: replica-disconnected'
echo 'save ""' >volatile.conf
wants 1 drill sound.txt volatile.conf --seeds 1 --faults restart
says '^1  The newest keys are not persisted$'

# The outage of a shard is measured even if it has only one slot.
six 10.0.0.1 10.0.0.2 10.0.0.3 10.0.0.4 10.0.0.5 10.0.0.6 | sed 's/0-5000/0/; s/5001-/1-/' >small.txt
echo 'cluster-node-timeout 5000' >slow.conf
wants 0 drill small.txt slow.conf --seeds 1 --faults nodes --json small.json
reports small.json "all(f['outage_s'] > f['longest_outage_s'] - 2 > 3 for f in d['failures'] if f['fault'] in ('n1', 'n2', 'n3'))"

verdict "verdicts"
