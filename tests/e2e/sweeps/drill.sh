#!/bin/sh
# `slotscope drill`: a cluster of 60 nodes has three weak places, which it names; mended, it survives all. Every run is the same as
# the one that `slotscope run --set fault=...` plays.
#   tests/e2e/sweeps/drill.sh BUILD
set -u
text=$PWD/tests/unit/twin/samples/sixty-nodes.txt
suite=drill
. tests/e2e/wants.sh

# With the default of 15 s, a split vote in the loss of a zone would make the outage longer than a minute.
printf 'cluster-node-timeout 5000\nappendonly no\nsave 3600 1 300 100 60 10000\n' >redis.conf
wants 0 twin "$text" redis.conf -o twin.lua
echo 'cluster { primaries = 3, formed = true }' >plain.lua
wants 2 run plain.lua --set 'fault=zone a'
holds "an empty name is suggested" grep -q 'no node is in zone "a"$' err
wants 1 drill twin.lua --seeds 1..1 --faults zones,restart -o zones
holds "a zone may be lost" grep -q '^One zone is lost  *0 of 3 ' out
holds "no word about the open slot, whose target is in zone a" grep -q '^3  Slot 4376 is partly migrated$' out
holds "no word about the shard in one zone" grep -q '^1  n18 and its replicas are in zone c$' out
holds "no word about the primary without a replica" grep -q '^2  n26 has no working replica$' out
holds "no command to look at it" grep -q "^   Reproduce: slotscope view twin.lua --seed 1 --set 'fault=zone c'$" out
holds "a restart of all is not survived" grep -q '^All nodes restart at once  *1 of 1 ' out
wants 0 drill twin.lua --seeds 1..1 --faults zones --repair
holds "the mended cluster does not survive" grep -q '^One zone is lost  *3 of 3 ' out

# The same loss of a zone with the default node timeout: the remedy is the setting with which it was survived above.
wants 0 twin "$text" -o default.lua
wants 1 drill default.lua --seeds 5..5 --faults zones # a seed with a lost election
holds "no word about the lost election" grep -q '^4  A lost election prolongs the outage$' out
holds "no remedy for the lost election" grep -q 'Remedy: Lower the node timeout' out

# The half-moved slot: n10 waits for it for ever when n9 dies.
wants 1 run twin.lua --set fault=n9 --quiet
holds "n9 may die" grep -q 'the cluster survives when n9 crashes' out
wants 0 run twin.lua --set fault=n1 --quiet

cat >three.lua <<'END'
local c = cluster { primaries = 3, replicas = 1, node_timeout = "1s", formed = true }
c:client { rate = 20 }
on("process_exited", function() report("heard", "yes") end) -- the script is over before a fault comes
wait(setting("calm", "1s"))
END
wants 1 drill three.lua --seeds 1..3 -o whole --jobs 2
holds "one node may not die" grep -q '^One node crashes  *6 of 6 ' out
holds "not 6 of 15 pairs" grep -q '^Two nodes crash at once  *9 of 15 ' out
holds "three primaries and their replicas are a weak place" grep -q '^0 weak places$' out
wants 1 drill three.lua --seeds 1..3 -o alone --jobs 1
holds "one process gives other results" diff -r whole alone
wants 1 run three.lua --seed 2 --set 'fault=n1 n2' --json records.jsonl --measures measures.json
took=$(sed -n 's/.*\("longest_outage_s":[0-9.]*,\).*/\1/p' measures.json)
holds "the run alone is another one" grep -q "\"fault\":\"n1 n2\"},\"seed\":\"2\".*${took:-none}" whole/results.jsonl
holds "the script still listens" test "$(grep -c '"heard"' records.jsonl)" = 0

# The target has most keys of the open slot, so redis-cli --cluster fix would delete the others.
cat >open-slot.lua <<'LUA'
local c = cluster { primaries = 3, node_timeout = "2s", formed = true }
for key = 1, 5 do c.n1:call("SET", "{06S}" .. key, "value") end
c.n2:setslot(0, "importing", c.n1)
c.n1:setslot(0, "migrating", c.n2)
c.n1:migrate(c.n2, "{06S}1", "{06S}2", "{06S}3")
LUA
for profile in redis-7.0 redis-8.6 valkey-9.1; do
    wants 1 run open-slot.lua --profile "$profile" --set repair=yes --set fault=n3
    holds "$profile: the other keys do not move" grep -q 'MIGRATE .* KEYS {06S}[45] {06S}[45]$' out
    holds "$profile: the repair deletes keys" test "$(grep -c 'drops the keys' out)" = 0
    holds "$profile: the repair does not complete" grep -q 'operator: repair slots completes' out
    holds "$profile: the log names the unsafe command" test "$(grep -c 'cluster fix' out)" = 0
done

wants 2 drill three.lua --faults zone
holds "no hint at zones" grep -q 'did you mean zones?' err
wants 2 drill three.lua --faults zones
holds "no word about missing zones" grep -q 'none of these failures applies' err
wants 2 drill three.lua --set fault=n1
wants 2 run three.lua --set fault=n9
holds "no hint at a node" grep -q 'unknown node or fault "n9"' err
echo 'node {}' >lone.lua
wants 2 drill lone.lua
echo 'while true do wait "1min" end' >endless.lua
wants 2 drill endless.lua
holds "no word about its end" grep -q 'a drill begins at its end' err

verdict "drills"
