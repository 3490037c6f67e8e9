#!/bin/sh
# `slotscope explain` on errors, logs and partial output: nothing is called healthy without evidence.
#   tests/e2e/explain/explain_evidence.sh BUILD
set -u
suite=explain_evidence
manual=$PWD/docs/howto/explain.md
. tests/e2e/explain/explain_text.sh
. tests/e2e/wants.sh

id() { printf "%040d" 0 | tr 0 "$1"; }
# with FILE SUMMARY LINE...: the diagnosis of the file followed by these lines.
with() {
    base=$1 result=$2
    shift 2
    { cat "$base"; printf '%s\n' "$@"; } >in.txt
    diagnoses "$result" in.txt
    lacks SECRET
    case $result in unknown*)
        says 'What to collect next'
        lacks 'serves all\|Every slot'
    esac
}
# alone SUMMARY LINE...: text without a node list, also from a pipe and for `drill`.
alone() {
    "$program" explain - >piped.txt 2>&1 <<END
$(shift; printf '%s\n' "$@")
END
    holds "$2 from a pipe: $(cat piped.txt)" grep -q 'What to collect next' piped.txt
    with /dev/null "$@"
    "$program" drill - <in.txt >drill.txt 2>&1
    holds "drill of $2: $(cat drill.txt)" grep -q 'lists no nodes' drill.txt
}

cat >nodes.txt <<END
10.1.0.1:6379> cluster nodes
$(id a) 10.1.0.1:6379@16379 myself,master - 0 0 1 connected 0-5460
$(id b) 10.1.0.2:6379@16379 master - 0 1700000100000 2 connected 5461-10922
$(id c) 10.1.0.3:6379@16379 master - 0 1700000100000 3 connected 10923-16383
END
diagnoses healthy nodes.txt
lacks 'What to collect'

# Errors beside a list without a fault.
for error in '' 'NOAUTH Authentication required.' '(error) LOADING Redis is loading the dataset in memory' '(error) NEWCODE SECRET' \
    'CLUSTERDOWN The cluster is down' 'Could not connect to Redis at 10.1.0.2:6379: Connection refused' '[ERR] SECRET' '[WARNING] SECRET' \
    'app.StoreException: SECRET' 'Unable to connect to redis://SECRET:123@10.1.0.2:6379' 'dddd... 10.1.0.4 slave,fail' 'something else'; do
    with nodes.txt 'unknown reported-error' '10.1.0.2:6379> cluster nodes' "$error"
done
with nodes.txt healthy '10.1.0.1:6379> config get cluster-*' "ERR unknown command 'config'"
with nodes.txt healthy "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe."
with nodes.txt healthy '10.1.0.1:6379> config get cluster-*' cluster-replica-no-failover if-empty cluster-replica-priority 5
says 'the rules of Valkey 9.2'
with nodes.txt healthy '(error) MOVED 12182 10.1.0.3:6379'
with /dev/null healthy '10.1.0.1:6379> cluster nodes' 'NOAUTH Authentication required.' '10.1.0.1:6379> auth SECRET' OK "$(cat nodes.txt)"
for address in '10.1.*.*' 127.0.0.1 0.0.0.0; do
    with /dev/null 'unknown reported-error' "$(sed "s/10.1.0.3/$address/" nodes.txt)"
done
with /dev/null healthy "$(sed 's/10.1.0.3/**&**/' nodes.txt)"

# INFO
with nodes.txt 'degraded memory-full' used_memory:2000000 maxmemory:1000000 maxmemory_policy:noeviction
says 'CONFIG SET maxmemory' 'What to collect next.* withheld .*What would help'
with nodes.txt 'unknown reported-error' used_memory:999000 maxmemory:1000000 maxmemory_policy:noeviction errorstat_OOM:count=5
with nodes.txt healthy used_memory:1000100 maxmemory:1000000 maxmemory_policy:allkeys-lru
with nodes.txt healthy used_memory:500000 maxmemory:1000000 maxmemory_policy:noeviction errorstat_OOM:count=5
says 'only if it still grows'
with nodes.txt 'degraded disk-full' rdb_last_bgsave_status:err
with nodes.txt 'degraded disk-full' aof_last_write_status:err
with nodes.txt 'unknown disk-full' '10.9.9.9:7000> info' aof_last_write_status:err
with nodes.txt 'unknown reported-error' '# Persistence' loading:1
with nodes.txt healthy paused_reason:none paused_actions:none paused_timeout_milliseconds:0
with nodes.txt 'degraded writes-paused' paused_reason:client_pause paused_actions:write paused_timeout_milliseconds:39000
says 'slots of 10.1.0.1:6379 wait. Reads succeed' 'within 40 s, or with .\?CLIENT UNPAUSE' 'by itself, after the pause has ended'
with nodes.txt 'degraded writes-paused' paused_reason:failover_in_progress paused_actions:write paused_timeout_milliseconds:9000
lacks UNPAUSE
for fields in 'paused_actions:all' 'shutdown_in_milliseconds:9000' 'paused_actions:write paused_timeout_milliseconds:9223372036854775807'; do
    with nodes.txt 'degraded writes-paused' "$(echo "$fields" | tr ' ' '\n')"
    says 'does not tell whether'
done
{ cat nodes.txt; echo "$(id d) 10.1.0.4:6379@16379 slave $(id b) 0 1700000100000 2 connected"; } >replica.txt
with replica.txt 'unknown writes-paused' '10.1.0.4:6379> info' role:slave paused_actions:write
alone 'degraded writes-paused' '# Clients' paused_actions:write

# min-replicas-to-write: a primary that lacks replicas, and a replica that would lack them after its promotion.
with nodes.txt 'degraded min-replicas' role:master min_slaves_good_slaves:0
says 'will not recover' 'taken to be 1'
with replica.txt 'degraded min-replicas' '10.1.0.2:6379> info' role:master min_slaves_good_slaves:0
says 'does not tell whether'
with replica.txt healthy '10.1.0.2:6379> info' role:master min_slaves_good_slaves:1
sed '3s/master - 0\(.*\) connected/master,fail - 1700000000000\1 disconnected/' replica.txt >failed.txt
for node in a:5 c:6; do echo "$(id "${node#*:}") 10.1.0.${node#*:}:6379@16379 slave $(id "${node%:*}") 0 1700000100000 1 connected"; done >>failed.txt
for evidence in 'min-replicas-to-write 1' "$(printf '10.1.0.4:6379> info\nrole:slave\nmin_slaves_good_slaves:0')"; do
    with failed.txt 'down not-promoted unreachable min-replicas' "$evidence"
    says 'If 10.1.0.4:6379 is promoted, it will refuse writes' 'Cause: min-replicas (10.1.0.4:6379)' '-h 10.1.0.4 CONFIG SET min-replicas-to-write 0'
done
with failed.txt 'down not-promoted unreachable' 'min-replicas-to-write 1' 'min-replicas-max-lag 0'
with failed.txt 'down not-promoted unreachable' "$(id 7) 10.1.0.7:6379@16379 slave $(id b) 0 1700000100000 2 connected" 'min-replicas-to-write 1'

# --cluster check, create and redis-trib
primary() { printf 'M: %s 10.1.0.%s:6379\n   slots:[%s] (5461 slots) master\n' "$(id "$1")" "$2" "$3"; }
replica() { printf 'S: %s 10.1.0.%s:6379\n   slots: (0 slots) slave\n   replicates %s\n' "$(id "$1")" "$2" "$(id "$3")"; }
refused() { echo "Could not connect to Redis at 10.1.0.$1:6379: Connection refused"; }
covered='[OK] All 16384 slots covered.' uncovered='[ERR] Not all 16384 slots are covered by nodes.'
{ echo '>>> Performing Cluster Check (using node 10.1.0.1:6379)'; primary a 1 0-5460; } >first.txt
{ cat first.txt; primary b 2 5461-10922; primary c 3 10923-16383; } >check.txt
with check.txt healthy "$covered"
with check.txt 'unknown reported-error' "[ERR] Nodes don't agree about configuration!" "$covered"
with check.txt 'unknown reported-error' "$covered" "$(refused 6)"
says "done' sh .* 10.1.0.6:6379"
with check.txt 'none open-slot' '[WARNING] Node 10.1.0.2:6379 has slots in importing state (44,310).' "$covered"
says 'Slot 44' 'Slot 310'
with check.txt 'unknown reported-error'
with first.txt 'unknown reported-error'
with first.txt 'unknown reported-error' "$covered"
with first.txt 'down too-few-voters unreachable' "$(replica e 5 b)" "$(replica f 6 c)" "$uncovered"
lacks 5461-
with first.txt 'down unreachable reported-error' "$uncovered" "$(refused 2)" "$(refused 3)"
sed '1s/Cluster Check.*/hash slots allocation on 3 nodes.../' check.txt >plan.txt
with plan.txt 'unknown reported-error'
with plan.txt 'unknown reported-error' 'Waiting for the cluster to join' ......
says 'bus ports' "done' sh 10.1.0.1:6379 10.1.0.2:6379 10.1.0.3:6379"
with plan.txt healthy '[WARNING] Some slaves are in the same host as their master' 'Waiting for the cluster to join' "$(cat check.txt)" "$covered"

# Any number of open slots fails only some requests, and a grouped cause names each node once.
marks() { for slot in $(seq 0 "$1"); do printf ' [%s->-%s]' "$slot" "$(id b)"; done; }
for last in 9 299; do
    sed "2s/\$/$(marks $last)/" nodes.txt >open.txt
    diagnoses 'degraded open-slot' open.txt
    says "Some requests for slots 0-$last fail" "And $((last - 2)) more.) Cause: open-slot (10.1.0.1:6379, 10.1.0.2:6379)\\."
done
with open.txt 'degraded memory-full open-slot' '10.1.0.2:6379> info' used_memory:2000 maxmemory:1000 maxmemory_policy:noeviction
says 'Writes to the slots of 10.1.0.2:6379 fail .*open slots fail, too'
# list_of NODE [SUFFIX]: nodes.txt as node 1 to 3 has it, with more at the end of its own line.
list_of() { sed -e "1s/0.1:/0.$1:/" -e 's/myself,//' -e "$(($1 + 1))s/master\(.*\)/myself,master\1${2-}/" nodes.txt; }
with /dev/null 'degraded open-slot' "$(list_of 1 " [7->-$(id c)]"; list_of 2 " [7-<-$(id a)]"; list_of 3 " [7-<-$(id a)]")"
says '10.1.0.2:6379 imports it too' 'open-slot (10.1.0.1:6379, 10.1.0.3:6379, 10.1.0.2:6379)'

# The address of a forgotten node is still asked. An application that uses it, or another way to a listed node, is a fault.
with /dev/null healthy "$(list_of 1; list_of 2; list_of 3)" 'cache-9:6379> cluster nodes' 'Error: no answer in 5 s'
with nodes.txt healthy '10.1.0.9:6379> cluster nodes' "$(refused 9)" '10.1.0.9:6379> info' "$(refused 9)"
says 'that of a removed node'
with nodes.txt 'unknown reported-error' 'cache-2:6379> cluster nodes' 'Error: no answer in 5 s'
with nodes.txt 'unknown reported-error' 'Error: connect ECONNREFUSED 10.1.0.9:6379'

# A node that calls itself by another address than the one at which it, or its peers, were reached.
with /dev/null healthy "$(sed '1s/10.1.0.1/203.0.113.1/' nodes.txt)"
says 'calls itself 10.1.0.1:6379, but its list was read at 203.0.113.1:6379'
for network in 203.0.113 192.168.0; do
    with /dev/null healthy "$(sed -e 1d -e "3,4s/10.1.0/$network/" nodes.txt)"
    says 'calls itself 10.1.0.1:6379, but reaches all its peers in another network'
done
for edit in 1d 1s/10.1.0.1/127.0.0.1/ 1s/10.1.0.1/cache/ '1d;3s/10.1.0/203.0.113/' '3,4s/10.1.0/203.0.113/'; do
    with /dev/null healthy "$(sed "$edit" nodes.txt)"
    lacks 'calls itself'
done

# Handshakes may be a moment old.
with /dev/null 'down not-met uncovered-slots stuck-handshake' "$(id d) :6379@16379 myself,master - 0 0 0 connected" \
    "$(id 1) 10.1.0.1:6379@16379 handshake - 0 0 0 disconnected"
says 'only handshakes' 'does not tell whether'
with /dev/null 'down uncovered-slots stuck-handshake' "$(sed '4s/master.*/handshake - 0 0 0 connected/' nodes.txt)"
says 'does not tell whether'

# A handshake that returns under a new ID does not pass by itself.
handshake() { echo "$(id "$1") 10.1.0.${2:-9}:6379@16379 handshake - 0 0 0 disconnected"; }
second_node() { sed -e 1d -e 's/myself,//' -e '3s/master/myself,master/' "$@" nodes.txt; }
returns() {
    with nodes.txt 'none stuck-handshake' "$(handshake 1)" "$@"
    wants 1 explain in.txt
    says 'keeps returning under new IDs' 'still lists a removed node' 'send .CLUSTER FORGET' 'remains until it is repaired'
    holds "the cure is not given once: $(cat out)" test "$(grep -c FORGET out)" = 1
}
passes() {
    with nodes.txt 'none stuck-handshake' "$(handshake 1)" "$@"
    says 'gives up after the node timeout' 'will pass by itself'
}
returns "$(cat nodes.txt)" "$(handshake 2)"
returns "$(handshake 2)" "$(sed 1d nodes.txt)"
returns "$(second_node -e 's/ 17000001/ 17000002/')" "$(handshake 2)"
passes
passes "$(cat nodes.txt)" "$(handshake 1)"
passes "$(cat nodes.txt)" "$(handshake 2 8)"
passes "$(second_node)" "$(handshake 2)"

# A client's own end of a connection is not a server.
while read -r server message; do
    printf '%s\n' "$message" >client.txt
    explains 1 client.txt
    says "done' sh '*$server'* \\\\"
    lacks 41185
done <<'END'
10.1.0.2:6384 RedisException: TRYAGAIN later. channel: [id: 0x2b11ccde, L:/10.9.0.7:41185 - R:/10.1.0.2:6384]
10.1.0.2:6384 RedisException: CLUSTERDOWN. channel: [id: 0x2b11ccde, L:0.0.0.0/0.0.0.0:41185 ! R:cache-1.example/10.1.0.2:6384], command: (GET)
2001:db8::2:6384 RedisException: TRYAGAIN later. channel: [id: 0x2b, L:/2001:db8:0:0:0:0:0:7:41185 - R:/2001:db8:0:0:0:0:0:2:6384]
2001:db8::2:6384 RedisException: TRYAGAIN later. channel: [id: 0x2b, L:/[2001:db8:0:0:0:0:0:7]:41185 - R:cache/[2001:db8:0:0:0:0:0:2]:6384]
10.1.0.2:6384 Unable to connect: [addr=redis://10.1.0.2:6384], channel=[id: 0x580e51c1, L:app/10.9.0.7:41185], usage=1
10.1.0.2:6384 WARN CommandHandler - [channel=0x49ef0501, /10.9.0.7:41185 -> cache/10.1.0.2:6384] Connection timed out
127.0.0.1:6379 Connection timed out [channel=0x49ef0501, /10.9.0.7:41185 -> cache/<unresolved>:6384, epid=0x1]
10.1.0.2:6384 read tcp 10.9.0.7:41185->10.1.0.2:6384: i/o timeout
2001:db8::2:6384 write tcp [2001:db8::7]:41185->[2001:db8::2]:6384: i/o timeout
10.1.0.2:6384 Error: connect EHOSTUNREACH 10.1.0.2:6384 - Local (10.9.0.7:41185)
2001:db8::2:6384 Error: connect EHOSTUNREACH 2001:db8::2:6384 - Local (:::41185)
10.1.0.2:6384 It was not possible to connect: Connection refused on 10.1.0.2:6384/Interactive, Initializing
END

# After the loss of every nodes.conf, each node claims the slots of its keys. Only some of these claims overlap.
lone() { printf '10.1.0.%s:6379> cluster nodes\n%s :6379@16379 myself,master - 0 0 0 connected %s\n' "$1" "$(id "$1")" "$2"; }
for twin in 0-6000 7000-8000; do
    with /dev/null 'down uncovered-slots separate-clusters' "$(lone 1 0-6000; lone 2 7000-9000; lone 3 "$twin")"
    says "both claim slots $twin"
    lacks 'same slots\|-cli .*MEET'
done

alone 'unknown busy' 'BUSY Redis is busy running a script.'
says 'SCRIPT KILL'

# A filtered list is partial. Beside a whole one, it adds only its faults and its differences.
second="$(id b) 10.1.0.2:6379@16379 myself,master - 0 0 2 connected 5461-10922"
for command in '$ redis-cli -h 10.1.0.2 cluster nodes | grep myself' 'redis-cli -h 10.1.0.2 cluster nodes|head -1' \
    "root@b:/data# awk '/myself/' nodes-6379.conf" '% cat nodes.conf | grep -v slave'; do
    with nodes.txt healthy "$command" "$second" '10.1.0.2:6379> cluster info' cluster_known_nodes:3
    says 'has filtered it'
    with /dev/null 'unknown unknown' "$command" "$second"
    says 'has filtered a node list'
done
wants 0 twin in.txt -o partial.lua
says 'a command has filtered the list'
filtered='$ redis-cli -h 10.1.0.2 cluster nodes | grep -E "myself|fail"'
with nodes.txt 'degraded open-slot' "$filtered" "$second [6000->-$(id c)]"
with nodes.txt 'none converging' "$filtered" "$second 12000"
with nodes.txt 'unknown converging unreachable' "$filtered" "$(id c) 10.1.0.3:6379@16379 master,fail - 5 1 3 disconnected 10923-16383"
with /dev/null 'unknown unreachable unknown' "$filtered" "$(id d) 10.1.0.4:6379@16379 slave,fail $(id a) 5 1 1 disconnected"
columns="\$ redis-cli cluster nodes | awk '{print \$1, \$2, \$3}'"
with nodes.txt healthy "$columns" "$(id a) 10.1.0.1:6379@16379 myself,master" "$(id b) 10.1.0.2:6379@16379 master"
with nodes.txt 'unknown unreachable' "$columns" "$(id b) 10.1.0.2:6379@16379 master,fail"
for command in '$ redis-cli cluster nodes | sort -k2' "\$ redis-cli cluster nodes | sed 's/192/10/'" '$ tail -n +1 nodes.conf' '$ grep error redis.log'; do
    with /dev/null healthy "$command" "$(sed 1d nodes.txt)"
done
# The user's own search is no error.
for prompt in '' '% ' 'bash-5.1$ ' '/data # ' 'me@mac ~ % ' 'PS C:\> ' 'docker logs cache | ' 'sudo '; do
    with nodes.txt healthy "${prompt}grep -iE 'error|failed|CLUSTERDOWN' redis.log"
done
with nodes.txt 'unknown reported-error' 'grep: redis.log: Permission denied'

# No node list.
alone 'down not-met uncovered-slots reported-error' cluster_state:fail cluster_slots_assigned:0 cluster_known_nodes:1
alone 'unknown unknown' cluster_state:ok cluster_slots_assigned:16384 cluster_known_nodes:6
alone 'degraded memory-full' '# Memory' used_memory:2000000 maxmemory:1000000 maxmemory_policy:noeviction
alone 'unknown disk-full' '# Persistence' rdb_last_bgsave_status:err
alone 'unknown unknown' '# Stats' total_connections_received:5
alone 'unknown unknown' 'requirepass "SECRET"' 'port 7001'
says 127.0.0.1:7001
alone 'unknown no-cluster-mode' 'masterauth SECRET' 'cluster-enabled no'
alone 'unknown reported-error' '10.1.0.1:6379 (aaaaaaaa...) -> 5 keys | 5461 slots | 1 slaves.' '[OK] 5 keys in 1 masters.'
alone 'unknown reported-error' '$ redis-cli -a SECRET --cluster create' '[ERR] Node cache-0:7000 is not empty. Either the node already knows'
says "done' sh cache-0:7000"
alone 'unknown reported-error' 'Traceback (most recent call last):' 'redis.exceptions.ClusterDownError: The cluster is down'
alone 'unknown reported-error' 'time="10:00" level=error msg="CLUSTERDOWN The cluster is down"'
alone 'unknown reported-error' 'Master[1] -> Slots 5461 - 10922'
alone 'unknown reported-error' "   replicates $(id a)"
alone 'unknown memory-full' "OOM command not allowed when used memory > 'maxmemory'."
alone 'unknown unknown' '$ redis-cli -a SECRET ping' PONG

# Logs; explain_logs.sh has more.
at='1:M 05 Jan 2026 10:00:00.123'
alone 'unknown unreachable' "$at * FAIL message received from $(id a) about $(id b)" "$at * Clear FAIL state for node $(id c): replica is reachable again."
says 'node bbbbbbbb'
alone 'unknown reported-error' "one | $at # Cluster state changed: fail" "two | $at * Cluster state changed: ok"
alone 'unknown wrong-masterauth' 'pid=1 role=replica timestamp="1" level=warning message="Unable to AUTH to PRIMARY: -WRONGPASS"'
alone 'unknown reported-error' '{"pid":1,"role":"primary","timestamp":"1","level":"warning","message":"Cluster state changed: fail"}'
with nodes.txt healthy "$at # Cluster state changed: fail" "$at * Cluster state changed: ok"
says 'ended at line 6'
awk -v at="$at" 'BEGIN { for (i = 0; i < 30000; i++) print at " * Running mode=cluster, port=7002." }' | "$program" explain - >out
says 127.0.0.1:7002

# A scenario needs no .lua name, whatever its strings contain.
printf -- '-- CLUSTERDOWN\nlocal c = cluster { primaries = 3, formed = true }\nwait "3s"\n' >scenario
wants 0 explain scenario
echo 'error("CLUSTERDOWN")' >scenario
wants 2 explain scenario
printf '#!/usr/bin/env slotscope\nlocal c = cluster { formed = true }\nexpect(1 ~= 2, "valid")\n' >scenario
wants 0 explain scenario

# Text that does not compile is pasted text, unless its file is named as a scenario.
alone 'unknown reported-error' 'Endpoint cache-1.eu-west-1.example.com:6379 serving hashslot 77 is not reachable'
printf 'version: "3"\nservices:\n  cache:\n    image: redis:7\n' >compose.yml
printf 'image:\n  tag: 7.2\ncluster:\n  nodes: 6\n' >values.yaml
printf '<html><body>Not found</body></html>\n' >page.html
echo 'local c = cluster { formed = ' | tee broken >broken.lua
wants 1 explain in.txt --json own.json
for command in explain drill; do
    for file in compose.yml values.yaml page.html own.json broken; do
        wants 2 $command $file
        holds "$command $file: $(cat err)" grep -q "$file does not describe a cluster" err
        "$program" $command - <$file >out 2>piped.txt
        holds "$command - <$file: $(cat piped.txt)" grep -q 'input does not describe a cluster' piped.txt
    done
    holds "a broken scenario gets no hint: $(cat err)" grep -q 'slotscope run. shows its error' err
    wants 2 $command broken.lua
    holds "$command broken.lua: $(cat err)" grep -q 'broken.lua:[12]:' err
done

# The printed commands, with a client that refuses one node and never returns for another.
sed '3,4s/master - 0\(.*\) connected/master,fail? - 1700000000000\1 disconnected/' nodes.txt >minority.txt
wants 1 explain minority.txt --json out.json
sed -n '/^    sh -fc/,/^    slotscope/s/^    //p' out >collect.sh
holds "the manual has another loop" test "$(sed -n '/^sh -fc/,/>cluster-state/p' "$manual")" = "$(sed '$d;s/10\.1\./10.0./g' collect.sh)"
wants 1 explain plan.txt --json unknown.json
holds "the JSON is incomplete" python3 -c "
import json
known, unknown = json.load(open('out.json')), json.load(open('unknown.json'))
assert known['verdict'] == 'unhealthy' and known['clusters'][0]['collect']['commands'] == open('collect.sh').read()
assert unknown['verdict'] == unknown['clusters'][0]['impact'] == 'unknown' and not unknown['healthy']
assert set(known['clusters'][0]) - set(unknown['clusters'][0]) == {'quorum'}"
mkdir bin
ln -s "$program" bin/slotscope
cat >bin/redis-cli <<END
#!/bin/sh
case "\$2 \$6" in
'10.1.0.1 nodes') sed 1d minority.txt ;;
10.1.0.2*) echo '$(refused 2)' >&2; exit 1 ;;
10.1.0.3*) exec sleep 600 ;;
esac
END
chmod +x bin/redis-cli
PATH=$PWD/bin:$PATH sh collect.sh >out
says 'is down'
lacks 'What to collect\|reported-error'
# A node that replies with an error is not down.
with cluster-state.txt 'down too-few-voters no-replica unreachable reported-error' '10.1.0.2:6379> cluster nodes' 'NOAUTH Authentication required.'
says withheld

# The printed commands give no credentials to the address of a node that is flagged fail, noaddr or handshake.
cat >bin/redis-cli <<'END'
#!/bin/sh
echo "$REDISCLI_AUTH$VALKEYCLI_AUTH $*" >>calls.txt
END
# sends ADDRESS COMMANDS LOGINS: the address gets so many commands, and so many of them have credentials.
sends() {
    holds "$input: not $2 commands to $1" test "$(grep -c -e "-h $1 " calls.txt)" = "$2"
    holds "$input: not $3 logins at $1" test "$(grep -e "-h $1 " calls.txt | grep -c SECRET)" = "$3"
}
sed '3s/master - 0\(.*\) connected/master,fail - 1700000000000\1 disconnected/' nodes.txt >fail.txt
sed '3s/master - 0\(.*\) connected/master,noaddr - 1700000000000\1 disconnected/' nodes.txt >noaddr.txt
refused 2 >>noaddr.txt
{ cat nodes.txt && echo "$(id d) 10.1.0.4:6379@16379 handshake - 1700000000000 0 0 disconnected" && refused 4; } >handshake.txt
{ echo "\$ redis-cli cluster nodes | awk '{print \$2, \$3}'" && awk 'NR > 1 { print $2, $3 }' fail.txt && refused 1; } >cut.txt
for case in fail.txt:2 noaddr.txt:2 handshake.txt:4 cut.txt:2; do
    input=${case%:*}
    wants 1 explain "$input"
    sed -n '/^    sh -fc/,/>cluster-state/s/^    //p' out >collect.sh
    : >calls.txt
    PATH=$PWD/bin:$PATH REDISCLI_AUTH=SECRET VALKEYCLI_AUTH=SECRET CLI_OPTIONS='-a SECRET' sh collect.sh
    sends 10.1.0.1 7 7
    sends "10.1.0.${case#*:}" 7 0
done

verdict "explain"
