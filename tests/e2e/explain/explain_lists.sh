#!/bin/sh
# `slotscope explain` on node lists: the recordings of tests/real/broken/break_clusters.py, and edited lists.
#   tests/e2e/explain/explain_lists.sh BUILD
set -u
suite=explain_lists
recorded=$PWD/tests/real/broken/recorded
. tests/e2e/explain/explain_text.sh
. tests/e2e/wants.sh

recording() { grep -v '^#' "$recorded/$1".*.txt >all.txt; sed '/^$/q' all.txt >first.txt; }

for file in "$recorded"/*.txt; do
    name=$(basename "$file" | cut -d. -f1)
    recording "$name"
    cp all.txt "$name.txt"
    cp first.txt "$name.first.txt"
    diagnoses "$(sed -n 's/^# all lists: //p' "$file")" "$name.txt"
    lacks '\bn[0-9]\b'
    lacks 'check_nodes() {[ :]*}\|lists all [0-9]* risks'
    diagnoses "$(sed -n 's/^# first list: //p' "$file")" "$name.first.txt"
    lacks '-cli .*\(ADDSLOTS\|FORGET\|RESET\|cluster fix\)'
done
holds "fewer than ten recordings" test "$(find "$recorded" -name '*.txt' | wc -l)" -ge 10

# One side of a partition cannot rule out a crash. With both sides, no primary that runs is replaced without a vote.
explains 1 primary-cut-off.first.txt
says 'seen from a minority is not a crash' 'No repair is offered until'
lacks 'FAILOVER TAKEOVER\|Bring back\|down too\|[0-9] is down'
explains 1 primary-cut-off.txt
says 'Where the nodes disagree' 'The owner of slots 0-5460 is [0-9.]*\.1:[0-9]* according'
says 'is a replica of' 'fail. according'
lacks TAKEOVER
explains 1 shard-cut-off.txt
holds "a partition is not one cut" test "$(grep -c '"command".*restore the network' out)" = 1
explains 1 two-clusters.txt
lacks '-cli .*MEET'
explains 1 new-addresses.txt
says '-cli -h [0-9.]*\.101 -p [0-9]* CLUSTER MEET [0-9.]*\.102 '
explains 1 new-addresses.first.txt
says 'the peers may be running'
lacks 'Bring back'
explains 1 forgotten.txt
says '\.6:[0-9]* is unknown according'
explains 0 healthy.first.txt
says 'What was assumed' 'The input has no list of'
lacks Risks

id() { printf "%040d" 0 | tr 0 "$1"; }
cat >nodes.txt <<END
$(id a) 10.1.0.1:6379@16379 myself,master - 0 0 1 connected 0-5460
$(id b) 10.1.0.2:6379@16379 master - 0 1700000100000 2 connected 5461-10922
$(id c) 10.1.0.3:6379@16379 master - 0 1700000100000 3 connected 10923-16383
$(id d) 10.1.0.4:6379@16379 slave $(id a) 0 1700000100000 1 connected
$(id e) 10.1.0.5:6379@16379 slave $(id b) 0 1700000100000 2 connected
$(id f) 10.1.0.6:7000@17000 slave $(id c) 0 1700000100000 3 connected
END
edit() { sed "$@" nodes.txt >edited.txt; }
diagnoses healthy nodes.txt
says '^As 10.1.0.1:6379 sees it, the cluster is healthy\.' 'node timeout of 15 s'

# The state that was pasted is explained, although a twin would fail over within a second.
edit '3s/master - 0 \(.*\) connected/master,fail - 1700000010000 \1 disconnected/'
diagnoses 'down not-promoted unreachable' edited.txt
says 'will not recover' 'redis-cli -h 10.1.0.6 -p 7000 CLUSTER FAILOVER FORCE'
cp edited.txt failed.txt
printf '10.1.0.1:6379> cluster info\ncluster_state:ok\n' >info.txt
diagnoses 'degraded not-promoted unreachable' failed.txt info.txt
edit '3s/master - 0/master,fail? - 1700000084000/'
diagnoses 'degraded awaiting-timeout unreachable' edited.txt
says 'does not tell whether'
edit '3s/master - 0/master - 1700000090000/'
diagnoses 'degraded awaiting-timeout unreachable' edited.txt
says 'not suspected yet'
edit "6s/$(id c)/$(id e)/"
diagnoses 'none replica-disconnected' edited.txt
says "-h 10.1.0.6 -p 7000 CLUSTER REPLICATE $(id b)"

# Repairs are ranked by the keys that they risk, and the counts and offsets choose the replica.
replica_info() { printf '%s> info\n# Replication\nrole:slave\nslave_repl_offset:%s\n# Keyspace\ndb0:keys=%s,expires=0\n' "$@"; }
replica_info 10.1.0.6:7000 900 70 >info.txt
explains 1 failed.txt info.txt
says '1\. Force a failover to 10.1.0.6:7000 This can lose keys. The copy of 10.1.0.6:7000 may be old'
says '2\. Bring back 10.1.0.3:6379 .* copies it and loses its 70 keys'
replica_info 10.1.0.6:7000 1 0 >info.txt
explains 1 failed.txt info.txt
says '1\. Bring back' '2\. Force a failover to 10.1.0.6:7000 This can lose keys. [^ ]* will copy 10.1.0.6:7000, which is empty'
{ cat failed.txt; echo "$(id 1) 10.1.0.7:6379@16379 slave $(id c) 0 1700000100000 3 connected"; } >two.txt
while read -r first_offset first_keys second_offset second_keys chosen; do
    { replica_info 10.1.0.6:7000 "$first_offset" "$first_keys"; replica_info 10.1.0.7:6379 "$second_offset" "$second_keys"; } >info.txt
    explains 1 two.txt info.txt
    says "1\\. Force a failover to $chosen"
done <<END
0 0 0 50 10.1.0.7
900 0 1 50 10.1.0.7
1 40 1 50 10.1.0.7
900 50 800 50 10.1.0.6
800 50 900 49 10.1.0.7:6379 .* loses its 50 keys, and copies the 49
END

# A replica that is down can have the only copy.
edit '4s/slave \(.*\) connected/slave,fail \1 disconnected/'
printf '10.1.0.1:6379> info\nrole:master\n# Keyspace\n' >info.txt
explains 1 edited.txt info.txt
says 'This can lose keys. 10.1.0.4:6379 will copy 10.1.0.1:6379, which is empty'

# A primary that may be frozen has the writes which a disconnected replica lacks.
edit '3s/master - 0/master,fail - 1700000090000/'
{ replica_info 10.1.0.6:7000 900 70; echo master_link_down_since_seconds:40; } >info.txt
explains 1 edited.txt info.txt
says '1\. Bring back .* resume it' '2\. Force a failover .* no link for 40 s'
printf '10.1.0.3:6379> cluster nodes\nError: no answer in 5 s\n' >silent.txt
sed 's/seconds:40/seconds:95/' info.txt >longer.txt
explains 1 failed.txt longer.txt
says '1\. Force a failover .* no link for 95 s'
explains 1 failed.txt longer.txt silent.txt
says '1\. Bring back'

# A later failed connection outdates the list of its node.
{
    echo '10.1.0.3:6379> cluster nodes'
    sed -e 's/myself,//' -e '3s/master/myself,master/' nodes.txt
    echo '10.1.0.1:6379> cluster nodes'
    cat failed.txt
    printf '10.1.0.3:6379> cluster nodes\nError: no answer in 5 s\n'
} >twice.txt
diagnoses 'down not-promoted unreachable' twice.txt

# Several lists of one node are read as its last list, wherever `myself` stands and whatever separates them.
list_of() { sed -e 's/myself,//' -e "$1s/ \\(master\\|slave\\)/ myself,\\1/" "$2"; }
later() { sed 's/ 17000001/ 17000002/' "$@"; }
sed -e '3s/ 10923-16383//' -e '6s/slave c* \(.*\) 3 connected/master - \1 7 connected 10923-16383/' failed.txt | later >replaced.txt
later nodes.txt >recovered.txt
for node in 1 2 4 5; do
    for separator in "10.1.0.$node:6379> cluster nodes\\n" "\$ redis-cli -h 10.1.0.$node cluster nodes\\n" '\n' ''; do
        for file in nodes nodes nodes; do printf %b "$separator"; list_of $node $file.txt; done >repeated.txt
        diagnoses healthy repeated.txt
        wants 0 twin repeated.txt
        lacks 'some lack nodes'
        for file in nodes failed replaced; do printf %b "$separator"; list_of $node $file.txt; done >repeated.txt
        diagnoses 'none unreachable lost-replica' repeated.txt
    done
done
for node in 1 2 2 5 1 5; do echo "10.1.0.$node:6379> cluster nodes"; list_of $node nodes.txt; done >repeated.txt
diagnoses healthy repeated.txt

# A failure has ended if a later list of the same node lacks it. Lists with equal times do not prove that.
diagnoses healthy failed.txt recovered.txt
says 'A later list of the same node replaces the list at line 1 of failed.txt'
diagnoses healthy recovered.txt failed.txt
diagnoses 'none converging' failed.txt nodes.txt

# The second list begins with a node that the first lacks.
added="$(id 1) 10.1.0.7:6379@16379 master - 0 1700000200000 7 connected"
{ cat nodes.txt; echo "$added 0-99"; sed '1s/0-5460/100-5460/' recovered.txt; } >grown.txt
diagnoses healthy grown.txt
for separator in '' 'and a minute later:'; do
    { cat nodes.txt; echo "$separator"; echo "$added"; cat recovered.txt; } >grown.txt
    diagnoses healthy grown.txt
    says 'has no list of [^;]* 10.1.0.3:6379 and 4 more'
done
{ sed 3G nodes.txt; cat recovered.txt; } >spaced.txt
diagnoses healthy spaced.txt

# Risks do not change the exit status.
edit -e '4s/10.1.0.4:6379@16379/10.1.0.1:6380@16380/' -e '5s/slave/slave,nofailover/' -e 6d
diagnoses healthy edited.txt
says 'healthy, but at risk' '10.1.0.3:6379 has no replica'
says '10.1.0.2:6379 has only replicas with' '10.1.0.1:6379 has no eligible replica'

# Other addresses and formats.
sed 's/10\.1\.0\./2001:db8:1234:5678:9abc:def0:1234:/' failed.txt >ipv6.txt
diagnoses 'down not-promoted unreachable' ipv6.txt
says '-h 2001:db8:1234:5678:9abc:def0:1234:6 -p 7000 CLUSTER FAILOVER FORCE'
{ cat nodes.txt; echo 'vars currentEpoch 3 lastVoteEpoch 0'; } >nodes.conf
diagnoses healthy nodes.conf
says 'not whether any node runs'
sed 's/:\([0-9]*\)@\([0-9]*\)/:0@\2,,tls-port=\1/' failed.txt >tls.txt
diagnoses 'down not-promoted unreachable' tls.txt
says 'redis-cli --tls -h 10.1.0.6 -p 7000 CLUSTER'
sed 's/myself,//' failed.txt >anonymous.txt
diagnoses 'down not-promoted unreachable' anonymous.txt
says '^According to the input'
cat >check.txt <<END
M: $(id a) 10.1.0.1:6379
   slots:[0-16383] (16384 slots) master
M: $(id b) 10.1.0.2:6379
   slots: (0 slots) master
[WARNING] Node 10.1.0.2:6379 has slots in importing state 77.
END
diagnoses 'none open-slot' check.txt
says '-h 10.1.0.2 CLUSTER SETSLOT 77 NODE'
echo "$(id a) :6379@16379 myself,master - 0 0 0 connected" >lone.txt
diagnoses 'down not-met uncovered-slots' lone.txt
says 'cluster create'
lacks ADDSLOTS

# A failure in a list that is set aside is not lost, and the name of its file is not markup.
{ cat failed.txt; echo 'vars currentEpoch 3 lastVoteEpoch 0'; } >'*old*.conf'
diagnoses 'none converging' nodes.txt '*old*.conf'
says 'failing only in the list at line 1 of \*old\*\.conf'

# A list that is shorter than CLUSTER INFO says is no fault of the cluster, and no healthy cluster either.
for lines in 6d '3d;6d'; do
    { sed "$lines" nodes.txt; echo cluster_known_nodes:6; } >cut.txt
    for command in explain twin drill; do
        wants 2 "$command" cut.txt
        holds "$command cut.txt: $(cat err)" grep -q 'cut.txt, line 1: . lines* [a-z]* missing' err
    done
done
sed -e 's/myself,//' -e '2s/master/myself,master/' nodes.txt >second.txt
wants 2 explain second.txt cut.txt
{ cat nodes.txt; echo "$(id 1) 10.1.0.9:6379@16379 handshake - 0 0 0 disconnected"; echo cluster_known_nodes:7; } >met.txt
explains 1 met.txt
printf 'M: %s 10.1.0.1:6379\n   slots:[0-99] (100 slots) master\ncluster_known_nodes:3\n' "$(id a)" >short.txt
explains 1 short.txt
says 'lacks 2 of the nodes'
lacks ADDSLOTS
wants 0 twin short.txt
says 'although CLUSTER INFO counts 3'

# CLUSTER INFO that contradicts the list.
{ cat nodes.txt; echo cluster_state:fail; } >contrary.txt
diagnoses 'degraded contradiction' contrary.txt
says 'taken at different times' 'does not tell whether'
lacks 'will recover by itself in'
{ cat failed.txt; echo cluster_state:fail; } >agreeing.txt
diagnoses 'down not-promoted unreachable' agreeing.txt

# CLUSTER NODES does not show that its ports require TLS, but the rest of the input can.
for evidence in 'redis-cli --tls -h 10.1.0.1 cluster nodes' 'redis-cli -u rediss://10.1.0.1:6379 cluster nodes' \
    'redis_version:7.2.4\nlistener2:name=tls,bind=*,port=6379' 'port 0\ntls-port 6379' 'port 0\ntls-port 6379\ntls-cluster yes'; do
    { printf '%b\n' "$evidence"; cat failed.txt; } >secure.txt
    explains 1 secure.txt
    says 'redis-cli --tls -h 10.1.0.6 -p 7000 CLUSTER'
done
{ printf 'port 6379\ntls-port 6380\n'; cat failed.txt; } >both.txt
explains 1 both.txt
says 'redis-cli -h 10.1.0.6 -p 7000 CLUSTER'

# The repairs of a run with TLS have the option, too.
sed '6s/slave/slave,nofailover/' tls.txt >stuck.txt
wants 0 twin stuck.txt -o stuck.lua
wants 1 explain stuck.lua --at 5 --json -
says 'redis-cli --tls -h 10.1.0.6 -p 7000 '

# The value of an unknown option can be a password.
for option in -aSECRET -a=SECRET --pass=SECRET; do
    wants 2 explain nodes.txt "$option"
    holds "$option is repeated: $(cat err)" test "$(grep -c SECRET err)" = 0
    wants 2 "$option" explain nodes.txt
    holds "$option is repeated: $(cat err)" test "$(grep -c SECRET err)" = 0
done

for address in -x:1 a..b:1 127.0.0.300:1 'localhost%lo:1' :::1:1; do
    wants 2 twin --cli "$work/absent-cli" --connect "$address"
    holds "$address is accepted: $(cat err)" grep -q HOST:PORT err
done

# Standard input, JSON and invalid input.
wants 1 explain failed.txt --json failed.json
"$program" explain - <failed.txt >piped.txt
holds "standard input is explained differently" cmp out piped.txt
holds "the JSON is incomplete" python3 -c "
import json
c = json.load(open('failed.json'))['clusters'][0]
assert c['causes'][0]['nodes'] == ['10.1.0.6:7000', '10.1.0.3:6379'] and c['outlook'] == 'stays' and c['assumptions']
assert {'name': '10.1.0.3:6379', 'id': 'c' * 40, 'has_list': False, 'answers': False} in c['members']
assert not any(r['tested'] or 'lua' in r['steps'][0] for r in c['repairs']) and c['disagreements'] == []"
wants 2 explain nodes.txt --at 5
wants 2 explain nodes.txt missing.txt
wants 2 explain nodes.txt --json nodes.txt

verdict "explain"
