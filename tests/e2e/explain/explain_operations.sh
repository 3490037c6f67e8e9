#!/bin/sh
# `slotscope explain` on what a failed reshard or upgrade leaves: its errors, hidden keys, and mixed releases.
#   tests/e2e/explain/explain_operations.sh BUILD
set -u
suite=explain_operations
. tests/e2e/explain/explain_text.sh
. tests/e2e/wants.sh

id() { printf "%040d" 0 | tr 0 "$1"; }
# list NODE: the CLUSTER NODES of one of three primaries and their replicas 4, 5 and 6.
list() {
    echo "10.2.0.$1:6379> cluster nodes"
    for peer in 1 2 3 4 5 6; do
        flags='' role='master -' shard=$(((peer - 1) % 3 + 1))
        [ "$peer" != "$1" ] || flags=myself,
        case $peer in 1) slots=' 0-5460' ;; 2) slots=' 5461-10922' ;; 3) slots=' 10923-16383' ;; *) slots='' role="slave $(id $shard)" ;; esac
        echo "$(id $peer) 10.2.0.$peer:6379@16379 $flags$role 0 1700000100000 $shard connected$slots"
    done
}
# asked NODE COMMAND LINE...
asked() {
    echo "10.2.0.$1:6379> $2"
    shift 2
    printf '%s\n' "$@"
}
# cluster INFO_LINE...
cluster() { for n in 1 2 3 4 5 6; do list $n && asked $n info "$@"; done; }
# with FILE SUMMARY LINE...: the diagnosis of the file and of a second one with these lines.
with() {
    base=$1 result=$2
    shift 2
    printf '%s\n' "$@" >in.txt
    diagnoses "$result" "$base" in.txt
    lacks SECRET
}
alone() {
    result=$1
    shift
    printf '%s\n' "$@" >in.txt
    diagnoses "$result" in.txt
    lacks SECRET
}
cluster redis_version:8.12.2 >redis.txt
cluster redis_version:7.2.4 valkey_version:9.2.2 >valkey.txt
{ cat redis.txt && for n in 1 2 3; do asked $n eval_ro hidden_keys:0; done; } >counted.txt
sed "/2.0.1:6379@16379 myself/s/\$/ [7->-$(id 2)]/; /2.0.2:6379@16379 myself/s/\$/ [7-<-$(id 1)]/" redis.txt >open.txt

# --- hidden keys ---

moving='Moving slot 7 from 10.2.0.1:6379 to 10.2.0.2:6379'
diagnoses healthy counted.txt
lacks 'Not used'
with redis.txt 'none stranded-keys' "$(asked 2 eval_ro hidden_keys:2535)"
says '2535 keys that 10.2.0.2:6379 stores' 'only copies'
# A reshard needs the count of every primary, unless the lists show what it has left.
for evidence in "$moving: ....^C" "###$moving" 'Moving 100 slots from 10.2.0.1:6379 to 10.2.0.2:6379' "$(asked 1 info errorstat_IOERR:count=1)"; do
    with redis.txt 'unknown unknown' "$evidence"
    says 'shows a reshard' 'What to collect next'
    with counted.txt healthy "$evidence"
    with open.txt 'degraded open-slot' "$evidence"
done
with redis.txt 'unknown unknown' "$moving" "$(asked 1 eval_ro hidden_keys:0)" "$(asked 2 eval_ro hidden_keys:0)" "$(asked 3 eval_ro 'NOPERM SECRET')"
for refusal in 'NOPERM SECRET' "ERR unknown command 'eval_ro'" 'ERR The user executing the script SECRET'; do
    with redis.txt healthy "$(asked 3 eval_ro "$refusal")"
done
with redis.txt healthy "$(asked 1 info errorstat_ASK:count=9)"
says 'at risk' 'has migrated keys'
with counted.txt healthy "$(asked 1 info errorstat_ASK:count=9)"
lacks 'at risk'

# --- the errors of operations ---

replied='Node 10.2.0.1:6379 replied with error:'
log='1:M 03 Nov 2026 08:14:02.391 #'
while IFS='|' read -r meaning line; do
    alone 'unknown operation-failed' "$line"
    says "$meaning"
    with open.txt 'degraded open-slot operation-failed' "$line"
    lacks 'do not explain'
done <<END
or timed out|$moving: ...IOERR error or timeout reading to target instance
already has a key|######clusterManagerMoveSlot failed: ERR Target instance replied with error: BUSYKEY Target key name already exists.
already has a key|*** Target key exists
Upgrade the target|ERR Target instance replied with error: ERR DUMP payload version or checksum are wrong
does not acknowledge|#${moving}clusterManagerMoveSlot failed: NOREPLICAS Not enough good replicas to write.
is a replica now|ERR Please use SETSLOT only with masters.
is a replica now|ERR Please use SETSLOT only with primaries.
another owner|ERR I'm not the owner of hash slot 7
had not ended|ERR overlapping import exists for slot range: 0-99
had not ended|Atomic slot migration failed: ERR Slot import in progress.
still owns slots|[ERR] Node 10.2.0.1:6379 is not empty! Reshard data away and try again.
node ID is unknown|[ERR] No such node ID $(id 9)
node ID is unknown|*** The specified node ($(id 9)) is not known or not a master, please retry.
node ID is unknown|*** The specified node ($(id 9)) is not known or not a primary, please retry.
moved no slot|*** Please fix your cluster problems before resharding
after a rollback|$log Can't handle RDB format version 12
lacks a module|$log The RDB file contains AUX module data I can't load: no matching module 'search'
rejects a line|*** FATAL CONFIG FILE ERROR (Redis 7.0.15) ***
rejects a line|*** FATAL CONFIG FILE ERROR (Version 9.2.2) ***
claimed those slots|$log I have keys for unassigned slot 7. Taking responsibility for it.
deleted its keys|$log I have keys for slot 7, but the slot is assigned to another node. Deleting keys in the slot.
END
alone 'unknown operation-failed' '*** FATAL CONFIG FILE ERROR (Redis 7.0.15) ***' 'Reading the configuration file, at line 9' \
    ">>> 'primaryauth SECRET'" 'Bad directive or wrong number of arguments'
alone 'unknown operation-failed' "$replied" 'IOERR error or timeout reading to target instance'
alone 'unknown reported-error' "$replied" 'NEWCODE SECRET'
alone 'unknown unknown reported-error' "$moving: ..ERR SECRET"
alone 'unknown memory-full' "####$replied" 'ERR Target instance replied with error: OOM command not allowed'
alone 'unknown memory-full' "$moving: .." "$replied" 'ERR Target instance replied with error: OOM command not allowed'
alone 'unknown reported-error' '####Error: Server closed the connection'
with redis.txt 'unknown operation-failed' "$replied" 'IOERR error or timeout reading to target instance'
with counted.txt 'none operation-failed' "$replied" 'IOERR error or timeout reading to target instance'
with redis.txt healthy "$(list 1)" '# A failed reshard' '#timeout 0'
with redis.txt healthy "$log Can't handle RDB format version 12" "$log Ready to accept connections"
with redis.txt healthy "$log Failed to write PID file: Permission denied"

noreplicas='NOREPLICAS Not enough good replicas to write.'
with valkey.txt 'unknown operation-failed' "$(asked 1 'config get min-replicas-*' min-replicas-to-write 0)" "$noreplicas"
with valkey.txt 'unknown min-replicas' "$(asked 1 'config get min-replicas-*' min-replicas-to-write 1)" "$noreplicas"

# --- errors that the lists explain ---

{ list 1 | sed 's/5461-10922/5461-10920/; s/10923-/10921-/' && for n in 2 3 4 5 6; do list $n; done; } >wrong.txt
with wrong.txt 'none wrong-owner' "[ERR] Nodes don't agree about configuration!"
{ cat redis.txt && asked 9 'cluster nodes' "$(id 9) 10.2.0.9:6379@16379 myself,master - 0 0 1 connected 0-16383"; } >separate.txt
with separate.txt 'none separate-clusters' '[ERR] Node 10.2.0.9:6379 is not empty. Either the node already knows other nodes'

# --- an open slot on a replica ---

sed "/2.0.5:6379@16379 myself/s/\$/ [17-<-$(id 1)]/" valkey.txt >replica.txt
with replica.txt 'none replica-open-slot' '[WARNING] The following slots are open: 17.'
says 'SETSLOT 17 STABLE' stale-open-slot
sed "/2.0.2:6379@16379 myself/s/\$/ [17-<-$(id 1)]/" replica.txt >both.txt
explains 1 both.txt
lacks replica-open-slot

# --- atomic migrations ---

with redis.txt healthy "$(asked 2 'cluster info' cluster_state:ok cluster_slot_migration_active_tasks:0)" \
    "$(asked 2 'cluster getslotmigrations' "ERR unknown subcommand 'getslotmigrations'")"
lacks 'Not used'
for field in tasks trim_running; do
    with redis.txt 'none atomic-migration' "$(asked 2 'cluster info' cluster_slot_migration_active_$field:1)" "$(asked 2 eval_ro hidden_keys:50)"
done
# job STATE TIME MESSAGE
job() { printf '%s\n' name "$(id 7)" operation EXPORT slot_ranges 0-99 create_time "$2" state "$1" message "$3" cow_size 0; }
with valkey.txt 'none atomic-migration' "$(asked 1 'cluster getslotmigrations' "$(job snapshotting 20 '')" "$(job failed 10 'SECRET error')")"
says CANCELSLOTMIGRATIONS
with valkey.txt healthy "$(asked 1 'cluster getslotmigrations' "$(job success 20 '')" "$(job failed 10 'SECRET error')")"
lacks 'at risk'
with valkey.txt healthy "$(asked 1 'cluster getslotmigrations' "$(job failed 20 'SECRET error')" "$(job success 10 '')")"
says 'at risk' 'latest atomic migration of a node has failed'
alone 'unknown operation-failed' '1)  1) "name"' "    2) \"$(id 7)\"" '    3) "operation"' '    4) "IMPORT"' '    5) "state"' '    6) "failed"'
alone 'unknown atomic-migration' "1) 1# \"id\" => \"$(id 7)\"" '   2# "operation" => "import"' '   3# "state" => "wait-stream-eof"' \
    '   4# "last_error" => ""' '   5# "create_time" => (integer) 5'

# --- releases ---

# cut_off RELEASE_OF_5 RELEASE_OF_6: node 6 and the others, which run 6.2, flag each other.
cut_off() {
    for n in 1 2 3 4 5 6; do
        list $n | awk -v n=$n 'NR > 1 && (n == 6) != ($2 ~ /[.]6:/) { $3 = $3 (n == 6 ? ",fail?" : ",fail"); $5 = $6 } 1'
        case $n in 5) release=$1 ;; 6) release=$2 ;; *) release=6.2.14 ;; esac
        asked $n info "redis_version:$release"
    done >state.txt
    explains 1 state.txt
}
cut_off 6.2.14 7.2.4
says '1\. 10.2.0.6:6379 runs Redis 7.2.4, and other nodes run Redis 6.2.14'
lacks 'Repair the network'
for releases in '6.2.14 6.2.14' '7.2.4 7.2.4' '7.2.4 6.2.14'; do
    # shellcheck disable=SC2086 # the words are the arguments
    cut_off $releases
    lacks mixed-releases
    says 'Repair the network'
done
with redis.txt healthy "$(asked 6 info redis_version:8.10.0)"
with redis.txt 'none mixed-releases' "$(list 6 | sed 's/ 10.2.0.1:6379@/ 127.0.0.1:6379@/')" "$(asked 6 info redis_version:7.2.4 valkey_version:9.2.2)"
says '1\. 10.2.0.6:6379 runs Valkey 9.2.2'
cluster redis_version:7.2.4 >old.txt
with old.txt 'none incompatible-replica' "$(asked 6 info redis_version:7.0.15 master_link_status:down master_sync_in_progress:0)"
with old.txt 'none replica-disconnected' "$(asked 6 info redis_version:7.2.4 master_link_status:down master_sync_in_progress:0)"

# --- a primary that has just restarted ---

# restarted KEYS AOF_ENABLED REPLICA_LINE
restarted() {
    asked 1 info redis_version:8.12.2 uptime_in_seconds:4 "aof_enabled:$2" role:master "$3" "db0:keys=$1,expires=0"
    asked 4 info redis_version:8.12.2 role:slave master_link_status:down master_link_down_since_seconds:5 db0:keys=4000,expires=0
}
waiting=slave0:ip=10.2.0.4,port=6379,state=wait_bgsave,offset=0,lag=0
with redis.txt 'none replica-syncing' "$(restarted 3996 1 $waiting)"
lacks 'What would help\|only copy'
for state in "2000 1 $waiting" "3996 0 $waiting" '3996 1 connected_slaves:0'; do
    # shellcheck disable=SC2086 # the words are the arguments
    restarted $state >in.txt
    explains 1 redis.txt in.txt
    says 'only copy' 'Force a failover'
done

# --- cluster-replica-no-failover if-empty ---

# if_empty OFFSET: the first primary has failed.
if_empty() {
    for n in 2 3 4 5 6; do list $n; done | sed '/2.0.1:/s/master - 0 \(.*\) connected/master,fail - 1700000099000 \1 disconnected/'
    asked 4 info valkey_version:9.2.2 "slave_repl_offset:$1" master_link_status:down master_link_down_since_seconds:1
    asked 4 'config get cluster-*' cluster-replica-no-failover if-empty
}
if_empty 1 >state.txt
explains 1 state.txt
says 'has no data and .\?cluster-replica-no-failover if-empty'
if_empty 900 >state.txt
explains 1 state.txt
lacks 'Cause: no-failover'

verdict "explain"
