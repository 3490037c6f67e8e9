#!/bin/sh
# The protocol search: a staged cause gets its name, and damage without a cause fails the search.
#   tests/e2e/sweeps/search.sh BUILD
set -u
suite=search
root=$PWD
. tests/e2e/explain/explain_text.sh
. tests/e2e/wants.sh

# search STATUS OPTIONS...
search() {
    wanted=$1
    shift
    "$root/tests/search/search.py" "$program" found --shrink 0 "$@" >out 2>err
    holds "search $*: not status $wanted" test $? = "$wanted"
}

# finds CAUSES PROFILE COUNT STATEMENTS: COUNT histories with these statements have exactly these causes. n1 owns slot 3300 and the key {b}1.
finds() {
    cat >staged.lua <<END
local c = cluster { primaries = 3, replicas = setting("replicas", 1), node_timeout = "1s", formed = true, repl_diskless_sync_delay = 0 }
local guarantees = c:guarantees()
local of_n1, of_n2 = c:replicas_of(c.n1), c:replicas_of(c.n2)
wait "1s"
$4
guarantees:check()
END
    case $1 in *unexplained*) fails=1 ;; *) fails=0 ;; esac
    search $fails --scenario staged.lua --profile "$2" --count "$3"
    causes=$(awk '/--seed/ { print $2 }' out | sort | xargs)
    holds "\"$causes\" instead of \"$1\" for: $4" test "$causes" = "$1"
}

interrupt='local move = c:move_slot(3300, c.n2, { pace = "100ms", background = true }) wait "450ms" move:kill()'
reshard='c:reshard { slots = "3298-3300", to = c.n2 } wait "2s"'
finds "" redis-7.0 2 'c.n1:kill() wait "5s" c.n1:restart()'
finds interrupted-migration redis-7.0 2 "$interrupt"
finds "import-blocked interrupted-migration" redis-7.0 2 "$interrupt of_n1[1]:failover()"
finds unreplicated-import valkey-9.1 2 \
    'cut(c.n2, of_n2) c:move_slot(3300, c.n2, { atomic = true }) wait "1s" c.n2:power_off() wait "6s" heal() c.n2:restart()'
finds reverted-migration redis-7.0 2 'firewall(c, { port = "bus", from = c.n2 }) firewall(c.n2, { port = "bus" }) c.n2:setslot(3300, "importing", c.n1)
    c.n1:migrate_keys(c.n2, 3300) c.n2:setslot(3300, "node", c.n2) c.n3:call "CLUSTER BUMPEPOCH" wait "600ms" c.n1:call "CLUSTER BUMPEPOCH" heal()'
finds stale-vote redis-7.0 24 "cut(c.n2, of_n1) $reshard of_n1[1]:failover() wait '2s' heal()"
finds sub-replica redis-8.6 16 'of_n1[1]:failover()'
finds stale-open-slot valkey-9.1 2 'c.n2:call "CONFIG SET rdb-key-save-delay 1000000" c.n2:setslot(0, "importing", c.n1)
    for _, replica in ipairs(of_n2) do replica:restart { delete_data = true } end
    wait "500ms" c.n2:setslot(0, "node", c.n2) wait "12s" of_n2[1]:failover()'
finds stale-claim redis-8.6 4 "c.n1:kill() wait '5s' $reshard c:move_slot(16383, of_n1[1]) wait '1s' c.n1:restart()"
bump='for _, node in ipairs(c.nodes) do node:call "CONFIG SET cluster-node-timeout 15000" end
    cut(c.n1, of_n1[1]) of_n1[1]:failover { force = true } wait_until(function() return c.n1:primary() end, "15s")
    c.n2:call "CLUSTER BUMPEPOCH" wait "200ms" of_n1[1]:call "CLUSTER BUMPEPOCH" heal() wait "10s"'
for profile in redis-8.6 redis-8.8; do finds lowered-epoch $profile 2 "$bump"; done

finds unexplained-lost-key redis-7.0 2 'c:call "DEL {b}1"'
finds "interrupted-migration unexplained-lost-key" redis-7.0 2 "$interrupt c:call 'DEL {b}1'"
finds "interrupted-migration unexplained-open" redis-7.0 2 "$interrupt c.n1:setslot(0, 'migrating', c.n2)"
finds unexplained-no-owner redis-7.0 2 'c.n1:delslots(77)'
finds unexplained-stopped redis-7.0 2 'of_n1[1]:kill()'
finds unexplained-refusal redis-7.0 2 'c.n1:call "CONFIG SET min-replicas-to-write 5"'
finds unexplained-invariant redis-7.0 2 'invariant("never", function() return false end)'
finds unexplained-invariant redis-8.6 2 'invariant("protocol", function() return false, "configEpoch of n1 falls from 9 to 8" end)'
finds unexplained-invariant redis-8.6 2 'wait "200ms" c.n3:call "SAVE" c.n3:kill()
    c.n3:write_nodes((c.n3:conf():gsub("(myself,master %S+ %d+ %d+) 3", "%1 2"))) c.n3:restart()'

# The two mechanisms behind Valkey's histories of slot-on-replica, as they are replayed on real servers.
for mechanism in missed setslot; do
    wants 0 run "$root/tests/real/defects/slot-on-replica-$mechanism.lua" --profile valkey-9.1
    holds "slot-on-replica-$mechanism does not occur" grep -q "slot on replica = 1" out
done

# replayed SCENARIO PROFILE CAUSE PATTERN: its repair works. Without that, the search names the cause, and `explain` prints the pattern.
replayed() {
    wants 0 run "$root/tests/real/defects/$1.lua" --profile "$2"
    says "$(echo "$3" | tr - ' ') = 1"
    sed -e '/^local c = /s/$/ local guarantees = c:guarantees()/' -e '/^-- The repair/,$d' "$root/tests/real/defects/$1.lua" >unrepaired.lua
    wants 1 explain unrepaired.lua --profile "$2"
    says "$4"
    echo 'guarantees:check()' >>unrepaired.lua
    wants 1 run unrepaired.lua --profile "$2"
    says "$3 = 1"
    lacks unexplained
}
replayed import-blocked redis-7.0 import-blocked 'as the owner and refuses all requests.*Tested'
replayed import-blocked-twice redis-8.6 import-blocked 'Every request succeeds.*as the owner\. .*known defect .unelected-primary'
# Two redirections lead to the owner. A repair must leave no cause, so the slot gets one after that of the unelected primary.
sed '$d' unrepaired.lua >redirected.lua
cat >>redirected.lua <<'END'
expect(c.n2:owner(0) == first and first:owner(0) == second and second:call("GET", KEY) == "paid", "the key is served")
first:restart() wait "3s" first:call "FLUSHALL" first:call("CLUSTER", "REPLICATE", second:id()) wait "30s"
END
wants 0 run redirected.lua --profile redis-8.6
wants 1 explain redirected.lua --profile redis-8.6
says 'migrating slot 0.*Tested'
replayed reopened-slot redis-7.0 reopened-slot 'Slot 3300 is open.*Tested'
replayed partial-setslot valkey-9.1 partial-setslot 'known defect .stale-open-slot.*NOREPLICAS.*Tested'

# A random history is reduced to explicit faults, with the same cause.
search 0 --profile valkey-9.1 --count 40 --shrink 400
small=found/valkey-9.1/interrupted-migration.lua
holds "no reduced scenario" grep -q 'c:reshard { slots = "' $small
# shellcheck disable=SC2046
wants 1 $(sed -n 's/^-- It satisfies the condition with: slotscope //p' $small) --quiet
holds "the reduced scenario has another cause" grep -q interrupted-migration out

# A node marks another as FAIL, and closes its last link in the same step: that violates no invariant.
search 0 --profile valkey-9.1 --seed 3107 --count 2

if [ -n "${THOROUGH:-}" ]; then
    search 0 --profile redis-7.0 --count 4000
    holds "the lost slot is not found" grep -q lost-slot out
fi

search 2 --count 0
for options in 'slots = 5' 'slots = { 16384 }' 'every = {}' 'every = { "1s", "1us" }' 'heal = { "1s", 2 }'; do
    echo "nemesis { $options }" >bad.lua
    wants 2 run bad.lua
    holds "nemesis { $options }: $(cat err)" grep -q 'bad.lua:1: nemesis: ' err
done
verdict "the protocol search"
