#!/bin/sh
# `slotscope explain` on scenarios and traces: its text, its JSON, its exit status, and invalid input.
#   tests/e2e/explain/explain.sh BUILD
set -u
suite=explain
old=$PWD/tests/traces/format-1-split-brain.trace
. tests/e2e/wants.sh

# json_holds FILE CONDITION: a Python condition on the document d and its first cluster c.
json_holds() {
    holds "$1 does not satisfy $2" python3 -c "import json; d = json.load(open('$1')); c = d['clusters'][0]; assert $2"
}

cat >down.lua <<'END'
local c = cluster { primaries = 3, replicas = 1, node_timeout = "1s", formed = true }
c:client { rate = 20 }
wait "2s"
for i = 1, setting("crashes", 2) do c[i]:kill() end
wait "4s"
END
wants 1 explain down.lua --json down.json
cp out down.txt
for line in '^At 6.000 s, the cluster is down' 'Every request fails' 'too-few-voters (n1, n2)' 'protocol §5.9' \
    'will not recover by itself' '^ *find("n5"):admin("CLUSTER FAILOVER TAKEOVER")$' 'Tested: it takes' 'This loses .* keys'; do
    holds "the text lacks $line" grep -q "$line" out
done
json_holds down.json "d['format'] == 'slotscope-diagnosis' and d['time_s'] == 6 and not d['healthy'] and len(c['nodes']) == 6"
json_holds down.json "c['impact'] == 'down' and c['outlook'] == 'stays' and c['quorum'] == {'needed': 2, 'able': ['n3'], 'unable': ['n1', 'n2']}"
json_holds down.json "c['causes'][0]['id'] == 'too-few-voters' and c['causes'][0]['nodes'] == ['n1', 'n2'] and '*' not in c['clients']"
holds "a scenario gets commands for real servers" test "$(grep -c redis-cli down.txt)" = 0
json_holds down.json "'show_command redis-cli -h 10.0.0.5 CLUSTER FAILOVER TAKEOVER || abort_repair' in c['repairs'][0]['script']"
json_holds down.json "all(r['tested'] and r['takes_s'] > 0 for r in c['repairs'])"

# The Lua of the first repair works when it is added to the scenario.
cp down.lua repaired.lua
python3 -c "import json; print(*(s['lua'] for s in json.load(open('down.json'))['clusters'][0]['repairs'][0]['steps']), 'wait \"20s\"')" >>repaired.lua
wants 1 explain repaired.lua --json -
json_holds out "c['impact'] == 'none' and c['needs_repair']"
{ cat down.lua; sed -n '/^What would help/,/^  2\. /s/^       //p' down.txt; echo 'wait "20s"'; } >repaired.lua
wants 1 explain repaired.lua --json -
json_holds out "c['impact'] == 'none' and c['needs_repair']"

# A node that has exited at an unreadable data file, in a scenario and in its trace.
cat >rollback.lua <<'END'
profile "redis-7.4"
local c = cluster { primaries = 3, replicas = 1, keys = 30, formed = true }
local done = c:rolling_restart { profile = "redis-7.2" }
END
wants 0 run rollback.lua --trace rollback.trace
for input in rollback.lua rollback.trace; do
    wants 1 explain $input
    holds "explain $input lacks the RDB version" grep -q 'n5 is down: its server cannot read its data file of RDB version 12' out
done

# A primary that is down migrates nothing. The open slot is that of its Valkey replica.
cat >inherited.lua <<'END'
profile "valkey-9.1"
local c = cluster { primaries = 3, replicas = 1, node_timeout = "5s", formed = true }
c.n2:setslot(0, "importing", c.n1)
if setting("down", 1) == 1 then c.n1:setslot(0, "migrating", c.n2) end
c[setting("down", 1)]:kill()
wait "1s"
END
wants 1 explain inherited.lua --json -
json_holds out "any('n5, a replica of n1, has inherited its migration to n2.' in x['text'] for x in c['causes'])"
wants 1 explain inherited.lua --set down=2 --json -
json_holds out "any('n6, a replica of n2, has inherited its import from n1, which' in x['text'] for x in c['causes'])"

# A migration would overwrite a newer value, which a count of keys does not show.
cat >snapshot.lua <<'END'
local c = cluster { primaries = 3, replicas = 0, node_timeout = "5s", formed = true }
c.n1:admin "MSET {06S}a old {06S}b old {06S}c old"
c.n1:admin "SAVE"
c.n2:setslot(0, "importing", c.n1) c.n1:setslot(0, "migrating", c.n2)
c.n1:migrate(c.n2, "{06S}a", "{06S}b")
local target = c.n2:connect()
target:call "ASKING" target:call "SET {06S}a newer"
c.n1:kill() c.n1:restart()
wait "4s"
END
wants 1 explain snapshot.lua --json -
json_holds out "any('Finish' in r['title'] and 'value of 1 key, which may be the newer' in r['loss'] for r in c['repairs'])"

# So would a replica that reconnects to a primary which has restarted from a snapshot.
cat >ahead.lua <<'END'
local c = cluster { primaries = 3, replicas = 1, node_timeout = "5s", formed = true }
c.n1:admin "SET {06S}a old"
c.n1:admin "SAVE"
c.n1:admin "SET {06S}a newer"
wait "1s"
cut(c.n1, c.n5)
if setting("restarts", true) then c.n1:kill() c.n1:restart() end
wait "4s"
END
wants 1 explain ahead.lua --json -
json_holds out "any(x['text'].startswith('n5 may have the only copy of some data: its history differs') for x in c['causes'])"
json_holds out "all('n5 will copy n1, and lose any writes' in r['warning'] for r in c['repairs']) and c['repairs']"
wants 1 explain ahead.lua --set restarts=false --json -
json_holds out "'only copy' not in str(c) and 'will copy n1' not in str([r.get('warning') for r in c['repairs']])"

# Of a shard that is down, only the replica has a snapshot.
cat >shard.lua <<'END'
local c = cluster { primaries = 3, replicas = 1, node_timeout = "1s", formed = true, keys = 300 }
c.n5:admin "SAVE"
c.n1:kill() c.n5:kill()
wait "5s"
END
wants 1 explain shard.lua --json -
json_holds out "c['repairs'][0]['title'].startswith('Restart n5, then') and 'loses' not in c['repairs'][0].get('loss', '')"

wants 0 explain down.lua --at 1s
holds "a healthy cluster is not called so" grep -q '^At 1.000 s, the cluster is healthy' out
wants 0 explain down.lua --at 0
wants 0 explain down.lua --set crashes=0 --seed 7 --profile valkey-9.1
wants 1 explain down.lua --set crashes=1 --at 2 --json -
json_holds out "c['outlook'] == 'recovers' and 1 < c['recovers_in_s'] < 4"
wants 0 explain 4

# After a promotion, the slot is closed at the new owner (10.0.0.5), and its keys are checked only then.
cat >promoted.lua <<'END'
local c = cluster { primaries = 3, replicas = 1, node_timeout = "1s", formed = true, conf = "cluster-replica-no-failover yes" }
c.n2:admin("CLUSTER SETSLOT 0 IMPORTING " .. c.n1:admin "CLUSTER MYID")
wait "1s"
c.n1:kill()
wait "5s"
END
wants 1 explain promoted.lua --json -
json_holds out "any('n5, then finish' in r['title'] and 0 < r['script'].find('FAILOVER') < r['script'].find('check_migration \$slot 10.0.0.5:6379') for r in c['repairs'])"

# A replica behind a silent link is too old only until repl-timeout (protocol §6.2).
cat >silent.lua <<'END'
local c = cluster { primaries = 3, replicas = 1, node_timeout = "1s", formed = true }
cut(c.n1, c.n5)
wait "30s"
c.n1:kill()
wait "15s"
expect(not c:owner(0), "no failover yet")
wait "20s"
expect(c:owner(0) == c.n5, "a failover after repl-timeout")
END
wants 0 run silent.lua
wants 1 explain silent.lua --at 45s
holds "the replica's data age is not the cause" grep -q 'Cause: stale-replica (n5, n1)' out
holds "no recovery is predicted" grep -q 'will recover by itself' out

# The script asks before the network is repaired.
cat >cut.lua <<'END'
local c = cluster { primaries = 3, replicas = 1, node_timeout = "1s", formed = true }
isolate(c.n5)
c.n2:admin("CLUSTER SETSLOT 0 IMPORTING " .. c.n1:admin "CLUSTER MYID")
wait "5s"
END
wants 1 explain cut.lua --json -
json_holds out "any(0 < r['script'].find('  find_risks') < r['script'].find('  ask_operator') < r['script'].find('Step 1 of') < r['script'].find('find_risks() {') < r['script'].find('n5 will copy n1') < r['script'].find('check_result() {') for r in c['repairs'])"

# A trace that is reproduced gives the same result, at any level. An old one has untested repairs.
sed '/^What would have helped/q' down.txt >diagnosed.txt
for level in 0 2; do
    wants 0 run down.lua --quiet --level $level --trace down.trace
    wants 1 explain down.trace
    holds "a trace does not say that no change was tried" grep -q 'Nothing was tried: this run cannot' out
    sed '/^What would have helped/q' out >traced.txt
    holds "a trace of level $level is explained differently" cmp traced.txt diagnosed.txt
done
wants 0 explain down.trace --at 1
wants 1 explain "$old" --at 22 --json old.json
holds "an old trace is not announced" grep -q 'does not reproduce the run' out
holds "its repairs are not marked" grep -q 'Untested' out
json_holds old.json "'minority-side' in [x['id'] for x in c['causes']] and c['repairs'] and not any(r['tested'] for r in c['repairs'])"

# Each cluster is explained, even one without a running node. A single new node is not a cluster.
cat >several.lua <<'END'
local a = cluster { prefix = "a", primaries = 3, formed = true }
local b = cluster { prefix = "b", primaries = 3, formed = true }
node { name = "spare" }
wait "3s"
for _, each in ipairs(b.nodes) do each:kill() end
wait "1s"
END
wants 0 explain several.lua --at 2.5
wants 1 explain several.lua --json several.json
holds "the first cluster is not healthy" grep -q 'the cluster of a1 is healthy' out
holds "the second cluster is not down" grep -q 'the cluster of b4 is down' out
json_holds several.json "[x['nodes'] for x in d['clusters']] == [['a1', 'a2', 'a3'], ['b4', 'b5', 'b6']]"
echo 'wait "1s"' >empty.lua
wants 1 explain empty.lua
holds "a run without servers is not explained" grep -q 'no-servers' out

refused() { # MESSAGE ARGUMENTS...
    message=$1
    shift
    wants 2 explain "$@"
    holds "explain $*: $(cat err)" grep -q -e "$message" err
}
echo 'while true do wait "1min" end' >endless.lua
echo 'wait "1s" nothing()' >broken.lua
head -c 200 down.trace >short.trace
refused 'missing file'
refused 'absent.lua' absent.lua
refused 'this run ends at 6.000 s' down.lua --at 7 --json none.json
refused 'this run ends at 6.000 s' down.trace --at 7
refused '--at' down.lua --at soon
refused 'no such setting' down.lua --set crash=1
refused '--seed has no effect' down.trace --seed 2
refused 'limit it with --at' endless.lua
refused 'broken.lua:1:' broken.lua
refused 'short.trace' short.trace
refused 'would overwrite' down.lua --json down.lua
refused 'would overwrite' down.trace --json down.trace
holds "a refused call has written a file" test ! -e none.json

echo 'repair c:explain()' | "$program" exam --seed 3 >out
holds "a candidate of the exam can call explain" grep -q 'c has no "explain" in the exam' out

verdict "explain"
