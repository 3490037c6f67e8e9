#!/bin/sh
# `slotscope explain` names the known defects of the servers where there is evidence, and nowhere else.
#   tests/e2e/explain/explain_defects.sh BUILD
set -u
suite=explain_defects
root=$PWD
recorded=$root/tests/real/broken/recorded
. tests/e2e/explain/explain_text.sh
. tests/e2e/wants.sh

sed -n 's/^DEFECT([A-Z_]*, *"\([^"]*\)".*/\1/p' "$root/sim/analysis/diagnosis/causes/defects.def" | tr - . >headings
while read -r heading; do
    holds "the manual lacks the defect $heading" grep -qix "## $heading" "$root/docs/reference/known-defects.md"
done <headings

# A synchronization that erases the last copy is no harmless state, in the run and in its trace.
echo 'local c = cluster { replicas = 1, keys = 3000, formed = true } c.n1:restart() wait "9s" c.n5:restart { delete_data = true } wait "9s"' >empty.lua
wants 0 run empty.lua --trace empty.trace
for run in empty.lua empty.trace; do
    for row in 1s:1 3s:1 12s:0; do
        "$program" explain $run --at "${row%:*}" | tr -s '\n ' ' ' >out
        holds "$run, $row: no synchronization" grep -q 'n5 is synchronizing' out
        holds "$run, $row: wrong warning" test "$(grep -c 'erases the 999 keys on.*about to be lost' out)" = "${row#*:}"
    done
done

# The keys are only at risk while another replica is cut off and keeps them.
echo 'local c = cluster { replicas = 2, keys = 3000, formed = true } isolate(c.n6) wait "1s" c.n1:restart() wait "9s"' >spare.lua
"$program" explain spare.lua --at 2s | tr -s '\n ' ' ' >out
holds "the spare copy is not at risk" grep -q 'erases the 999 keys on n5.*999 keys are at risk' out
holds "the spare copy is called lost" test "$(grep -c 'about to be lost' out)" = 0

# lost REPLICAS LUA: a heartbeat is overtaken during a migration, and the target is replaced.
lost() {
    cat >lost.lua <<END
local c = cluster { primaries = 3, replicas = $1, node_timeout = "1s", formed = true }
local successor, spare = table.unpack(c:replicas_of(c.n2))
local function crash(node) node:kill() wait "6s" node:restart() wait "9s" end
local function repair()
  for _, step in ipairs(c:explain().repairs[1].steps) do step.node:call(step.command:match "CLUSTER.*") end
  wait "3s"
end
local is_delayed
on("msg_fault", function() is_delayed = true end)
c:set("cart:mia", "tea")
delay_message { from = c.n2, to = successor, kind = "PONG", by = "100ms" }
wait_until(function() return is_delayed end, "5s")
c:move_slot(1191, c.n2)
if spare then spare:call "CONFIG SET cluster-replica-no-failover yes" end
wait "2s"
crash(c.n2)
$2
END
}

# has_lost COUNT ARGUMENT...: no fault remains, but explain names the lost keys.
has_lost() {
    count=$1
    shift
    wants 0 explain "$@"
    says 'serves all slots, but has lost keys' "No fault remains. $count lost"
}
lost 1 'expect(c:explain().causes[1].defect == "lost-slot")'
wants 0 run lost.lua --trace lost.trace
diagnoses 'degraded uncovered-slots' lost.trace --json lost.json
says 'refuses all requests. This is the known defect .lost-slot.' 'n6 gave up slot 1191 for a claim of n2 with a lower epoch'
holds "the JSON lacks the defect" test "$(grep -c '"\(defect\|id\)":.*"lost-slot"' lost.json)" = 2
diagnoses healthy lost.trace --at 2s
lacks defect
lost 1 ''
for profile in redis-8.6 valkey-9.1; do
    diagnoses healthy lost.lua --profile $profile
    lacks defect
done

# ADDSLOTS alone leaves the bit on the replica; the repair does not. A second replica still has the keys.
lost 1 'successor:addslots(1191) wait "3s" crash(successor)'
diagnoses 'degraded uncovered-slots' lost.lua
says '7\.2\.3\. n2 gave up slot 1191'
lost 1 'repair() crash(successor)'
has_lost '1 key is' lost.lua
says 'Known defects in this run - At [0-9.]* s, n6 gave up'
lost 2 'repair() local reader = spare:connect() reader:call "READONLY"
    successor:call("RESTORE", "cart:mia", 0, reader:call "DUMP cart:mia", "REPLACE") wait "1s"
    crash(successor) expect(c:get "cart:mia" == "tea" and c:converged())'
wants 0 run lost.lua

# The same gap, made by an operator.
lost 1 'repair() successor:delslots(1191) wait "2s" local cause = c:explain().causes[1] expect(cause.id == "uncovered-slots" and not cause.defect)'
wants 0 run lost.lua

# with_version RECORDING FIELD: the lists of real servers, with INFO of the first node.
with_version() {
    grep -v '^#\|_version:' "$recorded/$1".*.txt >lists.txt
    prompt=$(sed 's/> .*/>/;q' lists.txt)
    [ -z "$2" ] || printf '\n%s INFO server\n# Server\n%s\n' "$prompt" "$2" >>lists.txt
    explains 1 lists.txt
}
with_version slot-lost-after-failover ''
says 'consistent with the known defect .lost-slot.' 'does not show the version' 'ADDSLOTSRANGE 7365 7365.* if keeps_claiming_bit [^;]*; then [^;]*DELSLOTSRANGE 7365 7365'
for version in 7.0.13 7.2.3; do
    with_version slot-lost-after-failover redis_version:$version
    says 'consistent with the known defect .lost-slot. of Redis 7.0.13 to 7.2.3. After'
done
for field in redis_version:7.0.12 redis_version:7.2.4 redis_version:8.6.2 valkey_version:9.1.0; do
    with_version slot-lost-after-failover $field
    lacks defect
done
with_version slot-deleted ''
lacks defect

# split MOVED LUA: so many of five keys have moved.
split() {
    cat >split.lua <<END
local c = cluster { primaries = 3, replicas = 1, formed = true }
for i = 1, 5 do c:set("{bar}" .. i, "paid") end
c.n2:setslot(5061, "importing", c.n1)
c.n1:setslot(5061, "migrating", c.n2)
for i = 1, $1 do c.n1:migrate(c.n2, "{bar}" .. i) end
$2
wait "20s"
END
}
for profile in redis-8.6 valkey-9.1; do
    split 3 ''
    diagnoses 'degraded open-slot' split.lua --profile $profile
    says 'Do not run .--cluster fix., because of the known defect .fix-deletes-keys.'
    split 3 'c:fix()'
    has_lost '2 keys are' split.lua --profile $profile --seed 3 # the loss depends on a race
    says 'n1 gave up slot 5061 for a claim of n2, and deleted the keys' fix-deletes-keys
    split 1 ''
    diagnoses 'degraded open-slot' split.lua --profile $profile
    lacks defect
    split 1 'c:fix()'
    diagnoses healthy split.lua --profile $profile
    lacks defect
done
split 3 'c.n2:setslot(5061, "node", c.n2) wait "1s" c:fix()'
has_lost '2 keys are' split.lua --profile redis-8.6
lacks defect
with_version open-slot redis_version:8.6.2
says fix-deletes-keys
with_version open-slot redis_version:7.0.15
lacks defect

# Pasted text with open slots gets one warning in the default output, unless all its versions are known to be safe.
warns_once() {
    wants 1 explain "$@"
    holds "$*: not one warning: $(cat out)" test "$(tr -s ' \n' ' ' <out | grep -o 'Do not run .--cluster fix' | wc -l)" = 1
}
id() { printf "%040d" 0 | tr 0 "$1"; }
cat >open.txt <<END
$(id a) 10.1.0.1:6379@16379 myself,master - 0 0 1 connected 0-8000$(for slot in 1 2 3 4 5; do printf ' [%s->-%s]' $slot "$(id b)"; done)
$(id b) 10.1.0.2:6379@16379 master - 0 1700000100000 2 connected 8001-16383
END
cat >check.txt <<END
M: $(id a) 10.1.0.1:6379
   slots:[0-16383] (16384 slots) master
M: $(id b) 10.1.0.2:6379
   slots: (0 slots) master
[WARNING] Node 10.1.0.2:6379 has slots in importing state 77,78.
END
tail -n 1 check.txt >message.txt
for file in open.txt check.txt message.txt; do
    warns_once $file
    for versions in redis_version:8.6.2 redis_version:7.2.4 redis_version:8.12.2 redis_version:9.0.0 valkey_version:8.1.1 'redis_version:7.0.15 redis_version:8.6.2'; do
        echo "$versions" | tr ' ' '\n' >info.txt
        warns_once $file info.txt
    done
    for versions in redis_version:6.2.14 redis_version:7.0.15 redis_version:7.4.7 redis_version:8.2.1 'redis_version:7.2.4 valkey_version:8.0.1'; do
        echo "$versions" | tr ' ' '\n' >info.txt
        wants 1 explain $file info.txt
        lacks 'cluster fix'
    done
done
sed -e '1s/0-8000.*/0-8000 [5-<-'"$(id b)"']/' -e '1s/ 1 connected/ 7 connected/' open.txt >stale.txt
echo valkey_version:9.1.0 >>stale.txt
warns_once stale.txt
says 'stale-open-slot. of Valkey 8.0 or later'
lacks 'does not show the version'

# The default output says once if the pasted release has no profile, or if its real server was never run.
doubts() {
    printf '%s\n' "$1" >info.txt
    wants 1 explain open.txt info.txt info.txt
    holds "$1: not $2 remarks: $(cat out)" test "$(tr -s ' \n' ' ' <out | grep -o 'known defects may differ' | wc -l)" = "$2"
}
doubts redis_version:8.2.1 0
doubts redis_version:7.1.0 1
says 'Redis 7.1 has no profile. The nearest is redis-7.0, so'
doubts valkey_version:8.2.0 1
says 'Valkey 8.2 has no profile. The nearest is valkey-8.1, so'
doubts redis_version:8.5.0 1
says 'The nearest is redis-8.4, so'
doubts redis_version:7.4.2 0
doubts valkey_version:7.2.7 0

# The scenario of each defect reports its damage, which it finds by commands.
for file in "$root"/scenarios/defects/*.lua; do
    id=$(basename "$file" .lua) named=0
    sed -n "s/^slotscope \(explain $id\)/\1/p" "$root/docs/reference/known-defects.md" | xargs "$program" >out
    holds "the manual's command does not show $id" grep -q "#$id" out
    for seed in $(seq 40); do
        [ $named = 0 ] || break
        for profile in redis-7.0 redis-8.6 valkey-9.1; do
            wants 0 run "$file" --profile $profile --seed "$seed"
            damage=$(grep -c -m 1 '^  report .* = [1-9]' out)
            "$program" explain "$file" --profile $profile --seed "$seed" >out
            holds "$id, $profile, seed $seed: damage $damage, but $(cat out)" test "$(grep -c -m 1 "#$id" out)" = "$damage"
            named=$((named + damage))
        done
    done
    holds "no run has $id" test $named -gt 0
done

# unrepaired ID PROFILE FIELD [FOLDER]: a run that ends before its repair, and its lists with that version and with Redis 7.0.
unrepaired() {
    sed '/^-- The repair/,$d' "${4-$root/scenarios/defects}/$1.lua" >state.lua
    echo 'for _, n in ipairs(c.nodes) do print(n.ip .. ":6379> CLUSTER NODES") print(n:nodes()) end' >>state.lua
    for seed in $(seq 40); do
        wants 0 run state.lua --profile "$2" --seed "$seed"
        ! grep -q '^  report .* = 1' out || break
    done
    { grep -E '^([0-9a-f]{40} |[0-9.]*:6379>)' out; printf '10.0.0.1:6379> INFO server\n%s\n' "$3"; } >lists.txt
    sed '$s/.*/redis_version:7.0.15/' lists.txt >older.txt
}
# remains ID PROFILE FIELD CAUSE COMMAND
remains() {
    unrepaired "$1" "$2" "$3"
    diagnoses "none $4" state.lua --profile "$2" --seed "$seed"
    says "This is the known defect .$1.*Cause:" "Tested.*$5"
    lacks abandons
    diagnoses "none $4" lists.txt
    says "consistent with the known defect .$1" "$5"
    diagnoses "none $4" older.txt
    lacks defect
}
# suspects ID FIELDS OTHER_FIELDS: the defect is named for lists.txt with each of the first versions, and with none of the others.
suspects() {
    for field in $2 $3; do
        sed "\$s/.*/$field/" lists.txt >release.txt
        "$program" explain release.txt >out
        says 'the cluster'
        case " $2 " in *" $field "*) says "consistent with the known defect .$1" ;; *) lacks "$1" ;; esac
    done
}
remains sub-replica redis-8.6 redis_version:8.6.2 replica-disconnected 'CLUSTER REPLICATE'
suspects sub-replica 'redis_version:7.2.8 redis_version:8.0.2' 'redis_version:7.2.6 valkey_version:8.1.1'
remains stale-open-slot valkey-9.1 valkey_version:9.1.0 open-slot 'SETSLOT 0 STABLE'
remains slot-on-replica redis-8.6 redis_version:8.6.2 wrong-owner 'CLUSTER DELSLOTS'
suspects slot-on-replica 'redis_version:7.4.7 valkey_version:9.0.3' 'redis_version:7.2.4 valkey_version:7.2.7'
# A replica of Valkey refuses DELSLOTS and SETSLOT.
for way in missed setslot; do
    unrepaired slot-on-replica-$way valkey-9.1 valkey_version:9.1.5 "$root/tests/real/defects"
    [ $way = missed ] || echo 'promoted:setslot(0, "stable")' >>state.lua # finishing that import would correct the map too
    explains 1 state.lua --profile valkey-9.1 --seed "$seed"
    says 'Correct the slot map.* Tested.*CLUSTER BUMPEPOCH'
    lacks DELSLOTS
    explains 1 lists.txt
    says 'send .CLUSTER BUMPEPOCH. to the owner'
    lacks 'DELSLOTS\|SETSLOT \.\.\.'
done
for id in stale-role unelected-primary; do
    unrepaired $id redis-8.6 redis_version:8.6.2
    diagnoses 'none replica-disconnected' state.lua --profile redis-8.6 --seed "$seed"
    says "This is the known defect .$id.*Cause:"
done

# No table has a gap, so the requests are redirected instead of refused.
unrepaired abandoned-slot redis-7.0 redis_version:7.0.15
echo 'for _, n in ipairs(c.nodes) do expect(n:cli("GET {06S}order"):match "MOVED") end' >>state.lua
wants 0 run state.lua
diagnoses 'degraded uncovered-slots' state.lua
says 'slot 0 fail (.MOVED.)' 'Each node redirects'
lacks CLUSTERDOWN
diagnoses 'degraded uncovered-slots' lost-slot --set staged=true --set repair=false
lacks abandoned-slot

# Redis trims a returning slot only if it has left by an atomic migration, and has not arrived yet.
"$program" explain dropped-import --profile redis-8.6 --set returning=true >out
says 'n7 was promoted, repeated the cleanup.* slot 0' '#dropped-import'
"$program" explain dropped-import --profile redis-8.6 --set returning=true --set careful=true >out
says 'Every request succeeds'
lacks dropped-import

wants 1 explain emptied-replica --set repair=false
says 'is not healthy.*n1 lacks keys of its shard.*#emptied-replica.*the fault remains'
wants 0 explain emptied-replica

# named SCENARIO CAUSE PATTERN: `explain` and the search name the defect of Redis 8.6, unless it is prevented.
named() {
    "$program" explain "$1" --profile redis-8.6 >out
    says "$3"
    "$program" explain "$1" --profile redis-8.6 --set careful=true >out
    says 'What clients experience'
    lacks 'Known defects in this run'
    sed -e '/^local promoted/s/$/ local guarantees = c:guarantees()/' -e '$s/$/ guarantees:check()/' "$1" >checked.lua
    wants 1 run checked.lua --profile redis-8.6
    says "$2 = 1"
}
restarted=$root/tests/real/defects/foreign-keys-deleted.lua
sed '/accepts a write/s/$/ c.n4:call("CLUSTER", "REPLICATE", promoted:id()) wait "2s"/' "$root/scenarios/defects/late-takeover.lua" >confirmed.lua
named confirmed.lua late-takeover 'n5 gave up slot 3300 for a claim of n2.*#late-takeover'
named "$restarted" foreign-keys-deleted 'n6 restarted after a promotion.*#dropped-import'
sed 's/^promoted:restart()/c.n1:kill() & wait "1s" c.n1:restart()/' "$restarted" >source-down.lua
named source-down.lua foreign-keys-deleted '#dropped-import'

unrepaired lowered-epoch redis-8.6 redis_version:8.6.2
"$program" explain lists.txt >out
says 'consistent with the known defect .lowered-epoch'
"$program" explain older.txt >out
says 'at epoch'
lacks defect
suspects lowered-epoch 'redis_version:8.8.0 redis_version:8.10.0' 'redis_version:7.2.6 valkey_version:9.1.0'
verdict "known defects"
