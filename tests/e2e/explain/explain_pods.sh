#!/bin/sh
# `slotscope explain` on a cluster whose pods have restarted with new addresses.
#   tests/e2e/explain/explain_pods.sh BUILD
set -u
suite=explain_pods
. tests/e2e/explain/explain_text.sh
. tests/e2e/wants.sh

# list N: what the pod cache-N prints.
list() {
    echo "\$ kubectl exec -n shop cache-$1 -- redis-cli cluster nodes"
    for i in 0 1 2 3 4 5; do
        role=master primary=- slots=$(echo '0-5460 5461-10922 10923-16383' | cut -d' ' -f$((i + 1)))
        [ "$i" -lt 3 ] || { role=slave; primary=$(printf %040d $((i - 2))); }
        if [ "$i" = "$1" ]; then state="myself,$role $primary 0"; else state="$role,fail? $primary 1700000001000"; fi
        printf '%040d %s\n' $((i + 1)) "192.0.2.1$i:6379@16379,cache-$i.cache.shop.svc $state 1700000000000 $((i % 3 + 1)) connected $slots"
    done
}
unnamed() { sed 's/,cache-[^ ]*//' "$@"; }
# collects PATTERN: the addresses of the collecting loop, in sorted order.
collects() {
    found=$(sed -n "/^ *done' sh/,/>cluster-state/p" out | grep -o '[^ ]*:6379' | sed 's/:6379//' | sort | tr '\n' ' ')
    holds "the loop has $found, not $1" expr "$found" : "$1\$"
}
claims_no_crash() { lacks 'Bring back\|down too\|is left\|TAKEOVER"\|not recognised'; }
finds_new_addresses() {
    explains 1 "$@"
    holds "$*: $(summary)" expr "$(summary)" : 'down stale-addresses'
    claims_no_crash
    lacks 'Cause: unreachable'
    collects '\(198.51.100.2[0-5] \)\{6\}'
}

list 3 >list.txt
unnamed list.txt >unnamed.txt
sed 1d unnamed.txt >bare.txt
{
    echo 'NAME      READY   STATUS    RESTARTS   AGE   IP              NODE     NOMINATED NODE   READINESS GATES'
    for i in 0 1 2 3 4 5; do echo "cache-$i   1/1     Running   0          52s   198.51.100.2$i   worker   <none>           <none>"; done
    echo 'web-0     1/1     Running   0          9d    198.51.100.99   worker   <none>           <none>'
} >pods.txt

for nodes in list.txt unnamed.txt bare.txt; do
    for edit in '' 1d 's/Running   0/Running   2 (5m ago)/' 's|1/1|0/2|' 's|^cache|pod/&|' '1s/^/NAMESPACE /; 1!s/^/shop /'; do
        sed "$edit" pods.txt >table.txt
        finds_new_addresses table.txt "$nodes"
    done
    { echo '$ kubectl get pods -o wide'; cat pods.txt "$nodes"; } >before.txt
    finds_new_addresses before.txt
    cat "$nodes" pods.txt >after.txt
    finds_new_addresses after.txt
done

# Another namespace has pods of the same names. Of two tables, the later one counts.
{ sed 's/^/shop /' pods.txt; sed 's/^/staging /; s/198.51.100/203.0.113/' pods.txt; } >table.txt
finds_new_addresses list.txt table.txt
finds_new_addresses unnamed.txt table.txt
sed 's/198.51.100.2/192.0.2.1/' pods.txt >old.txt
finds_new_addresses old.txt pods.txt list.txt

# Some pods do not run.
sed '/cache-0/s/Running/CrashLoopBackOff/; /cache-1/{ s/Running/Pending/; s/198[0-9.]*/<none>/; }' pods.txt >table.txt
explains 1 table.txt list.txt
says 'still tries 192.0.2.12:6379, ' '192.0.2.10:6379 and 192.0.2.11:6379 do not answer'
explains 1 table.txt unnamed.txt
collects '\(198.51.100.2[2-5] \)\{4\}'

# Nothing shows new addresses.
explains 1 list.txt
claims_no_crash
says 'the peers may be running: at new addresses' 'add the output of .kubectl get pods -o wide'
collects '\(cache-[0-5].cache.shop.svc \)\{6\}'
diagnoses 'down too-few-voters unreachable' list.txt old.txt
diagnoses 'down too-few-voters unreachable' bare.txt old.txt
cut -c1-43 pods.txt >table.txt
explains 1 list.txt table.txt
says 'Not used: pods without their addresses'

# Failed connections show that the peers are down, unless they went to stale addresses.
for i in 0 1 2 4 5; do echo "Could not connect to Redis at 192.0.2.1$i:6379: Connection refused"; done >errors.txt
explains 1 list.txt errors.txt
says 'Bring back' 'down too'
finds_new_addresses list.txt errors.txt pods.txt
sed 's/192.0.2.1\(.\)/cache-\1.cache.shop.svc/' errors.txt >named.txt
explains 1 list.txt named.txt
says 'Bring back'
sed 's/192.0.2.1/198.51.100.2/' errors.txt >new.txt
explains 1 list.txt new.txt pods.txt
says 'Bring back'

# With the lists of all pods, the repair introduces them at their new addresses.
for pod in 0 1 2 3 4 5; do list $pod; done >all.txt
unnamed all.txt >all-unnamed.txt
sed 's/^\$.*\(cache-.\) .*/\1.cache.shop.svc:6379> cluster nodes/' all.txt >by-name.txt
for nodes in all.txt all-unnamed.txt by-name.txt; do
    explains 1 "$nodes" pods.txt
    says 'All nodes have new addresses' '-h 198.51.100.20 CLUSTER MEET 198.51.100.25 6379'
done
grep -v kubectl all-unnamed.txt >all-bare.txt
finds_new_addresses all-bare.txt pods.txt

# The nodes of a healthy cluster announce the addresses of their pods, or of Services.
sed 's/,fail?//; s/1700000001000/0/' list.txt >healthy.txt
diagnoses healthy healthy.txt old.txt
lacks 'Not used'
diagnoses healthy healthy.txt pods.txt
says 'Not used: the table of pods'

# A failing pod matters only if it can run a node.
failing() { echo "$1 0/1 $2 7 (2m ago) 3d 203.0.113.9 worker-1 <none> <none>" >failing.txt; }
unnamed healthy.txt | grep -v kubectl >anonymous.txt
for phase in CrashLoopBackOff Error OOMKilled; do
    for pod in web-7d9f8c6b5-x2k4p kafka-0 redis-exporter-5c8d7-q9z; do
        failing "$pod" "$phase"
        diagnoses healthy healthy.txt old.txt failing.txt
        diagnoses healthy anonymous.txt old.txt failing.txt
    done
done
failing cache-6 CrashLoopBackOff
explains 1 healthy.txt old.txt failing.txt
failing web-7d9f8c6b5-x2k4p Error
diagnoses healthy anonymous.txt failing.txt
failing kafka-0 Error
explains 1 anonymous.txt failing.txt
{ sed '/cache-4/s/Running/Error/' old.txt; cat failing.txt; } >table.txt
explains 1 healthy.txt table.txt

verdict "explain"
