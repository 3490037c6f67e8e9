#!/bin/sh
# What `slotscope explain` says about the repairs of a real cluster. repair_states.py runs their scripts.
#   tests/e2e/explain/explain_repairs.sh BUILD
set -u
suite=explain_repairs
. tests/e2e/explain/explain_text.sh
. tests/e2e/wants.sh

id() { printf "%040d" 0 | tr 0 "$1"; }

# node N [MARKS]: the list of node N. Nodes 1 to 3 are primaries, and 4 is the replica of 1.
node() {
    echo "10.7.0.$1:6379> cluster nodes"
    sed "$1s/ \(master\|slave\) \(.*\)/ myself,\1 \2${2-}/" <<END
$(id 1) 10.7.0.1:6379@16379 master - 0 1700000000000 1 connected 0-5460
$(id 2) 10.7.0.2:6379@16379 master - 0 1700000000000 2 connected 5461-10922
$(id 3) 10.7.0.3:6379@16379 master - 0 1700000000000 3 connected 10923-16383
$(id 4) 10.7.0.4:6379@16379 slave $(id 1) 0 1700000000000 1 connected
END
}
# info N FIELD...
info() {
    echo "10.7.0.$1:6379> info"
    shift
    printf '%s\n' "$@"
}

# --- a replica whose link is down ---

# copies KEYS ID OFFSET PREVIOUS_ID NEXT_OFFSET: the primary; its replica has 500 keys, at offset 900 of stream a.
copies() {
    for n in 1 2 3 4; do node $n; done
    info 1 role:master "master_replid:$(id "$2")" "master_replid2:$(id "$4")" "master_repl_offset:$3" "second_repl_offset:$5" '# Keyspace'
    [ "$1" = 0 ] || echo "db0:keys=$1,expires=0"
    info 4 role:slave master_link_status:down "master_replid:$(id a)" "master_replid2:$(id 0)" master_repl_offset:900 second_repl_offset:-1 \
        '# Keyspace' db0:keys=500,expires=0
}
# The primary has gone on, with or without deletions, has restarted from a snapshot of everything, or has freed its backlog.
for primary in '500 a 950 0 -1' '490 a 950 0 -1' '500 b 950 a 901' '500 b 950 0 -1'; do
    # shellcheck disable=SC2086 # the words are the arguments
    copies $primary >state.txt
    diagnoses 'none replica-disconnected' state.txt
    lacks 'only copy'
done
copies 500 b 950 a 801 >state.txt
diagnoses 'none replica-disconnected' state.txt
says '1\. 10.7.0.4:6379 may have the only copy of some data: its history differs from that of its primary 10.7.0.1:6379'
says '1\. Force a failover to 10.7.0.4:6379 This can lose keys. .*10.7.0.1:6379'
copies 0 b 0 0 -1 >state.txt
diagnoses 'none replica-disconnected' state.txt
says '1\. 10.7.0.4:6379 may have the only copy of some data: it would replace its 500 keys with the 0 of'
says '1\. Force a failover to 10.7.0.4:6379'

# An append-only file can be older than the replica, whatever the counts and offsets are.
for primary in '200 b 0 0 -1' '600 b 950 0 -1'; do
    # shellcheck disable=SC2086 # the words are the arguments
    copies $primary | awk '{ print } /^role:master/ { print "aof_enabled:1\nuptime_in_seconds:8" } /^role:slave/ { print "master_link_down_since_seconds:9" }' >state.txt
    diagnoses 'none replica-disconnected' state.txt
    says '1\. 10.7.0.4:6379 may have the only copy of some data' '1\. Force a failover to 10.7.0.4:6379'
done

# A frozen replica of an empty primary is not forgotten, and is not resumed without a question.
{
    for n in 1 2 3; do node $n | sed '5s/slave \([^ ]*\) 0/slave,fail \1 1699999990000/'; done
    printf '10.7.0.4:6379> cluster nodes\nError: no answer in 5 s\n'
    info 1 role:master '# Keyspace'
    info 2 role:master '# Keyspace' db0:keys=500,expires=0
} >state.txt
explains 1 state.txt
says '10.7.0.4:6379 may have the only copy of some data: its primary 10.7.0.1:6379 is empty' '1\. Save the last copy, on 10.7.0.4:6379 .* There is no script' \
    "add_risk '10.7.0.4:6379 will copy 10.7.0.1:6379, which is empty"
lacks FORGET

# --- min-replicas-to-write ---

# Only the repair that promotes the replica lifts the setting there.
{
    for n in 2 3 4; do
        node $n | sed -e '2s/master - 0 \(.*\) connected/master,fail - 1699999990000 \1 disconnected/' -e '5s/slave/slave,nofailover/'
        printf '10.7.0.%s:6379> config get min-replicas-*\nmin-replicas-to-write\n%s\n' $n $((n / 4))
    done
} >state.txt
explains 1 state.txt
says '1\. Force a failover to 10.7.0.4:6379, then lift .min-replicas-to-write. on 10.7.0.4:6379' '2\. Bring back 10.7.0.1:6379 This'

# --- open slots ---

# open COUNT: so many slots are open from node 1 to node 2.
open() {
    node 1 "$(seq -f " [%g->-$(id 2)]" "$1" | tr -d '\n')"
    node 2 "$(seq -f " [%g-<-$(id 1)]" "$1" | tr -d '\n')"
    node 3
    node 4
}
open 2 >open.txt
wants 1 explain open.txt
says '1\. Finish migrating slots 1-2 The lists do not show keys' '--script N' '--details'
lacks 'redis-cli -h\|Cancel\|What was assumed'
wants 0 explain open.txt --script 1
holds "--script prints more than the script" test "$(sed -n '1p;$p' out | xargs)" = '( )'
holds "the script is not valid" sh -n out
few=$(wc -l <out)
open 300 >many.txt
wants 0 explain many.txt --script 1
holds "the script grows with the number of slots" test "$(wc -l <out)" = "$few"
says 'for slot in .(seq 1 300); do'
for options in '--script 2' '--script 0' '--script 1 --json -'; do
    # shellcheck disable=SC2086 # several arguments
    wants 2 explain open.txt $options
    holds "explain $options prints something" test ! -s out
done

# An older target cannot restore the keys. Cancelling would hide the moved keys from clients, so it is never offered.
{ info 1 redis_version:8.6.2 role:master; info 2 redis_version:7.0.15 role:master; } >versions.txt
explains 1 open.txt versions.txt
says '1\. Decide about slot 1' '10.7.0.2:6379 (Redis 7.0.15) cannot restore the keys of 10.7.0.1:6379 (Redis 8.6.2)' 'There is no script'
lacks 'Finish migrating\|Cancel migrating\|SETSLOT'
wants 2 explain open.txt versions.txt --script 1
{ info 1 redis_version:7.0.15 role:master; info 2 redis_version:8.6.2 role:master; } >versions.txt
explains 1 open.txt versions.txt
says '1\. Finish migrating'
lacks 'Cancel migrating'

# A twin's target starts without the keys that the real one has, so its run cannot show that cancelling is harmless.
for n in 1 2 3; do info $n '# Keyspace' db0:keys=50000,expires=0; done >keys.txt
wants 0 twin open.txt keys.txt -o twin.lua
echo 'expect(c.n1:call("CLUSTER COUNTKEYSINSLOT 1") > 0)' >>twin.lua
wants 0 run twin.lua
explains 1 twin.lua
says '1\. Finish migrating'
lacks 'Cancel migrating'

# A target that is down has been replaced by a primary with a higher epoch, which the script confirms.
down() { sed "s/^\($(id 2) [^ ]*\) master - 0 \(.*\) connected.*/\1 master,fail - 1699999990000 \2 disconnected/; s/ 10923-16383/ 5461-16383/"; }
for mark in '' " [1-<-$(id 1)]"; do
    { node 1 " [1->-$(id 2)]"; node 3 "$mark"; node 4; } | down >state.txt
    explains 1 state.txt
    says '1\. Finish migrating slot 1' '2\. Bring back 10.7.0.2:6379' "check_down 10.7.0.2:6379 .*check_successor $(id 2) 10.7.0.3:6379 1 1 "
    # Without such a primary the target is unknown, even if another one imports the slot.
    sed 's/ 2 disconnected/ 9 disconnected/' state.txt >latest.txt
    explains 1 latest.txt
    says 'Bring back 10.7.0.2:6379' 'Decide about slot 1.* Its target is unknown: 10.7.0.2:6379 does not answer'
    lacks 'Finish migrating'
done
# Node 1 is empty and has a higher epoch too, but only node 3 has been a replica.
{
    { node 1 " [1->-$(id 2)]"; node 3; node 4; } | down | sed 's/ 1 connected/ 5 connected/'
    info 1 role:master second_repl_offset:-1 '# Keyspace'
    info 3 role:master second_repl_offset:900 '# Keyspace' db0:keys=500,expires=0
} >state.txt
explains 1 state.txt
says '1\. Finish migrating slot 1 .* 10.7.0.3:6379 takes over from 10.7.0.2:6379' 'Bring back 10.7.0.2:6379'
lacks 'will copy 10.7.0.1'
sed 's/second_repl_offset:900/second_repl_offset:-1/' state.txt >unreplaced.txt
explains 1 unreplaced.txt
says 'Its target is unknown'
lacks 'Finish migrating'
# A node with a new ID answers at the address of the target.
sed "s/^$(id 2) [^ ]* master,fail/$(id 2) :0@0 master,fail,noaddr/" latest.txt >state.txt
explains 1 state.txt
says 'Its target is unknown: .* has lost its address to another node'
# Valkey has redirected the migration itself. Its former target would take the shard back after the migration, so it returns first.
{ node 1 " [1->-$(id 3)]"; node 3 " [1-<-$(id 1)]"; node 4; info 3 valkey_version:9.1.0 role:master; } | down >state.txt
explains 1 state.txt
says '1\. Bring back 10.7.0.2:6379' '2\. Finish migrating slot 1.* If 10.7.0.2:6379 returns afterwards'
# Only the promoted replica, node 3, lists no slot for the former primary. The order of the lists does not matter.
remaining() { node "$1" | down | if [ "$1" = 3 ]; then cat; else sed 's/ 2 disconnected/& 0-9/'; fi | sed 's/ 0-5460/ 10-5460/'; }
for order in '1 3 4' '3 1 4' '4 1 3'; do
    { for n in $order; do remaining "$n"; done; echo 'Could not connect to Redis at 10.7.0.2:6379: Connection refused'; } >state.txt
    explains 1 state.txt
    says '10.7.0.3:6379 has probably replaced 10.7.0.2:6379' 'Cause: slots-left-behind' '1\. Give the remaining slots of 10.7.0.2:6379 to 10.7.0.3:6379 This' \
        "check_successor $(id 2) 10.7.0.3:6379 0 9 " '2\. Bring back 10.7.0.2:6379.* check_returning 10.7.0.2:6379 0 9 '
done
# --cluster check names no peers, so it shows the target only if one node imports the slot.
check() {
    echo '>>> Performing Cluster Check (using node 10.7.0.1:6379)'
    printf 'M: %s 10.7.0.%s:6379\n   slots:[%s] (5461 slots) master\n' "$(id 1)" 1 0-5460 "$(id 2)" 2 5461-10922 "$(id 3)" 3 10923-16383
    echo '[WARNING] Node 10.7.0.1:6379 has slots in migrating state 1.'
    printf '[WARNING] Node 10.7.0.%s:6379 has slots in importing state 1.\n' "$@"
}
check 3 >state.txt
explains 1 state.txt
says 'migrates it to 10.7.0.3:6379' '1\. Finish migrating slot 1'
check 2 3 >state.txt
explains 1 state.txt
says '1\. Decide about slot 1.* Its target is unknown: several primaries'
lacks 'migrates it to\|Finish migrating'
# The mark of an importing node can be left over from an earlier attempt.
node 2 " [1-<-$(id 1)]" >state.txt
explains 1 state.txt
says '10.7.0.2:6379 imports it from 10.7.0.1:6379. Only the list of 10.7.0.1:6379 can show'
lacks 'migrates it to'

# The listed commands also limit the timeout of MIGRATE.
{ open 1; printf '10.7.0.1:6379> config get cluster-node-timeout\ncluster-node-timeout\n5000\n'; } >state.txt
wants 1 explain state.txt --json -
says "MIGRATE 10.7.0.2 6379 '' 0 1250 KEYS"

# A dead replica gets repairs of its own.
open 1 | sed -e '/^10.7.0.4:6379>/,$d' -e 's/ slave \([^ ]*\) 0 \(.*\) connected/ slave,fail \1 1699999990000 \2 disconnected/' >state.txt
echo 'Could not connect to Redis at 10.7.0.4:6379: Connection refused' >>state.txt
explains 1 state.txt
says '1\. Finish migrating slot 1 The' '2\. Bring back 10.7.0.4:6379 This' '3\. Forget 10.7.0.4:6379 This'

# --- uncovered slots ---

# Their keys can be on a primary that all have forgotten while it was down. No script can search that.
for n in 1 2 4; do node $n | sed 4d; done >gap.txt
explains 1 gap.txt
says '1\. Assign the uncovered slots The lists do not show keys. The script asks'
printf '10.7.0.3:6379> cluster nodes\nError: no answer in 5 s\n' >>gap.txt
explains 1 gap.txt
says 'This can lose keys. A node that is in no list' "add_risk 'A node that is in no list"

# Or on a replica that has the only copy of its shard.
copies 100 b 0 0 -1 | sed 's/ 0-5460/ 10-5460/' >gap.txt
explains 1 gap.txt
says "add_risk 'Clients lose any keys that only 10.7.0.4:6379 has in the assigned slots'"

# --- one list without addresses ---

node 1 | sed -e '3,4s/10.7.0..:6379@16379 master \(.*\) connected/:0@0 master,noaddr \1 disconnected/' -e 5d >alone.txt
explains 1 alone.txt
says 'send CLUSTER MEET with it to 10.7.0.1:6379'
lacks ADDSLOTS

verdict "the repairs of explain"
