#!/bin/sh
# Every verb of redis-cli --cluster, against virtual nodes behind real ports and against redis-servers: the same text, up to IDs, ports and
# times, and which replica belongs to whom.
#   [PORT=17400] tests/real/gateway/verbs.sh BUILD     (a multiple of 10)
# A PROFILE other than redis-7.0 takes the server in REDIS or VALKEY, and the command line tool beside it.
set -u
PATH=$PWD/tests/real/bin:$PATH
primaries=masters
case ${PROFILE:-redis-7.0} in
redis-7.0*) server=redis-server ;;
redis-*) server=$REDIS ;;
*) server=$VALKEY ;;
esac
profile=$(real_release.py "$server") bus=
case $profile in
valkey-7.*) ;;
valkey-*) primaries=primaries ;;
redis-8.1[2-9].*) bus="cluster-bus-port-protected-mode no" ;;
esac
cli=${server%-server}-cli
program=$PWD/$1/slotscope
work=$(mktemp -d)
suite=gateway
. tests/e2e/count.sh
cd "$work" || exit 1
real=${PORT:-17400} ours=$((${PORT:-17400} + 100)) # their bus ports, 10000 more, are not those that a kernel gives out

started=""
finish() {
    for process in $started; do kill "$process" 2>/dev/null; done
    wait
    rm -rf "$work"
}
trap finish EXIT
trap "exit 1" INT TERM

cat >seven.lua <<'END'
title "Seven fresh nodes"
for _ = 1, 7 do node { conf = "cluster-node-timeout 2000\nrepl-diskless-sync-delay 0" } end
END
"$program" serve seven.lua --port "$ours" --profile "$profile" --logs logs >serve.log 2>&1 &
started="$started $!"
for i in 0 1 2 3 4 5 6; do
    mkdir "real$i"
    echo "port $((real + i))
cluster-enabled yes
$bus
cluster-node-timeout 2000
repl-diskless-sync-delay 0
dir $work/real$i
save \"\"
bind 127.0.0.1" >"real$i.conf"
    "$server" "real$i.conf" >/dev/null 2>&1 &
    started="$started $!"
done
for port in $real $ours; do
    for _ in $(seq 100); do
        "$cli" -p $((port + 6)) PING >/dev/null 2>&1 && break
        sleep 0.1
    done
done

# IDs, ports, colours and times are those of no run; the lines of replicas and what depends on their order go.
plain() {
    sed -E -e "s/$(printf '\033')\[[0-9;]*m//g" -e 's/[0-9a-f]{40}/ID/g' -e 's/[0-9a-f]{8}\.\.\./ID.../g' -e "s/127\.0\.0\.1:($((real / 10))|$((ours / 10)))([0-9])/n\2/g" \
        -e "s/(^|[^0-9A-Za-z_])($((real / 10))|$((ours / 10)))([0-9])([^0-9A-Za-z_]|\$)/\1n\3\4/g" \
        -e 's/Node n[345] has slots/A replica has slots/' -e 's/^\.+$/./' -e '/^\.?$/d' |
        grep -vE '^(S: |   replicates |Adding replica|>>> Trying to optimize|\[OK\] Perfect|\[WARNING\] Some (slaves|replicas)|.*slots: \(0 slots\) (slave|replica))'
}

# Nodes are listed in the order of their IDs, and who gives one slot more than the others depends on it, too: so lines are sorted, and
# with `rough` numbers of slots and keys are none.
rough() { sed -E -e 's/-> [0-9]+ keys \| [0-9]+ slots/-> N keys | N slots/' -e 's/Moving [0-9]+ slots from n[0-9]/Moving N slots from one/' -e '/^#+$/d' -e 's/^(n[0-9]): [0-9]+$/\1: N/'; }
exact() { cat; }
numbers=exact
# both NAME ARGUMENTS...: redis-cli with @ as the first port, @6 as the seventh
both() {
    name=$1
    shift
    checks=$((checks + 1))
    for port in $real $ours; do
        words=""
        for word in "$@"; do words="$words $(echo "$word" | sed -E "s/@([0-9])/127.0.0.1:$((port / 10))\1/")"; done
        # shellcheck disable=SC2086
        timeout 300 "$cli" $words 2>&1 </dev/null | plain | $numbers | sort >"$name.$port"
    done
    cmp -s "$name.$real" "$name.$ours" && return
    fail "$name: redis-servers and virtual nodes answer differently"
    diff "$name.$real" "$name.$ours" | head -20
}

id_of() { "$cli" -p "$1" CLUSTER MYID; }

# settle COUNT: until so many nodes know each other, say ok and have their copies
settle() {
    for port in $real $ours; do
        for _ in $(seq 150); do
            ready=0
            for i in 0 1 2 3 4 5 6; do
                about=$("$cli" -p $((port + i)) CLUSTER INFO 2>/dev/null | tr -d '\r')
                link=$("$cli" -p $((port + i)) INFO replication 2>/dev/null | tr -d '\r')
                case "$about" in *cluster_state:ok*cluster_known_nodes:"$1"*) ;; *) continue ;; esac
                case "$link" in *role:master* | *master_link_status:up*) ready=$((ready + 1)) ;; esac
            done
            [ "$ready" -ge "$1" ] && break
            sleep 0.2
        done
    done
    sleep 1 # the last news goes round
}

both create --cluster create @0 @1 @2 @3 @4 @5 --cluster-replicas 1 --cluster-yes
settle 6
both set -c -u redis://@0 SET foo bar
for port in $real $ours; do
    for i in $(seq 200); do echo "SET key:$i $i"; done | "$cli" -c -p "$port" >/dev/null
done
both info --cluster info @0
both check --cluster check @0
both add-node --cluster add-node @6 @0
settle 7
numbers=rough
both rebalance --cluster rebalance @0 "--cluster-use-empty-$primaries" --cluster-pipeline 10
settle 7
both info-after --cluster info @0
both call --cluster call @0 DBSIZE "--cluster-only-$primaries"
both set-timeout --cluster set-timeout @0 3000
numbers=exact

# reshard and del-node want IDs
for port in $real $ours; do
    last=$(id_of $((port + 6))) first=$(id_of $port)
    "$cli" --cluster reshard "127.0.0.1:$port" --cluster-from "$last" --cluster-to "$first" --cluster-slots 4096 --cluster-yes 2>&1 |
        plain | sort >"reshard.$port"
done
checks=$((checks + 1))
cmp -s reshard.$real reshard.$ours || { fail "reshard differs"; diff reshard.$real reshard.$ours | head; }
settle 7
for port in $real $ours; do
    "$cli" --cluster del-node "127.0.0.1:$port" "$(id_of $((port + 6)))" 2>&1 | plain | sort >"del-node.$port"
done
checks=$((checks + 1))
cmp -s del-node.$real del-node.$ours || { fail "del-node differs"; diff del-node.$real del-node.$ours | head; }

# a slot that is half-moved is mended
for port in $real $ours; do
    "$cli" -p $((port + 1)) CLUSTER SETSLOT 100 IMPORTING "$(id_of $port)" >/dev/null
    "$cli" -p "$port" CLUSTER SETSLOT 100 MIGRATING "$(id_of $((port + 1)))" >/dev/null
done
both check-open --cluster check @0
both fix --cluster fix @0
settle 6
both check-mended --cluster check @0

# import copies the keys of a standalone server, which is a real one for both; MIGRATE carries its DUMP payloads.
mkdir source
"$server" --port $((real + 9)) --bind 127.0.0.1 --dir source --save "" >/dev/null 2>&1 &
started="$started $!"
for _ in $(seq 100); do "$cli" -p $((real + 9)) PING >/dev/null 2>&1 && break; sleep 0.1; done
printf 'SET {i}s text\nRPUSH {i}l a b\nSADD {i}S a b\nHSET {i}h a b\nZADD {i}z 1.5 a\nXADD {i}x 1-1 a b\n' | "$cli" -p $((real + 9)) >/dev/null
both import --cluster import @0 --cluster-from "127.0.0.1:$((real + 9))" --cluster-copy
both imported -c -u redis://@0 EXISTS '{i}s' '{i}l' '{i}S' '{i}h' '{i}z' '{i}x'

# backup fetches an RDB file from each primary. The real server checks the files, and counts their keys.
for port in $real $ours; do
    mkdir "backup$port"
    "$cli" --cluster backup "127.0.0.1:$port" "backup$port" >"backup$port/output" 2>&1 || fail "backup fails: $(tail -1 "backup$port/output")"
    for file in "backup$port"/*.rdb; do "${server%-server}-check-rdb" "$file"; done |
        awk '/keys read/ { keys += $2 } /RDB looks OK/ { files++ } END { print files + 0 " files, " keys + 0 " keys" }' >"backup.$port"
done
checks=$((checks + 1))
[ "$(cat "backup.$real" "backup.$ours" | uniq)" = "3 files, 207 keys" ] || fail "backups differ: $(cat "backup.$real" "backup.$ours")"

# The log and the files of a node, and a new node in its place
control() { "$cli" -p "$ours" SLOTSCOPE "$@"; }
checks=$((checks + 5))
old=$(id_of $((ours + 6)))
control PID 4711 >/dev/null
control REPLACE n7 "loglevel warning" >/dev/null
sleep 0.2
"$cli" -p $((ours + 6)) DEBUG LOG hello >/dev/null
new=$(id_of $((ours + 6)))
"$cli" -p $((ours + 6)) INFO server | grep -q '^process_id:4711' || fail "the new node does not have the PID"
if [ "$new" = "$old" ] || ! control NODESCONF n7 | grep -q "^$new .*myself"; then fail "REPLACE has not made a new node"; fi
# A node drops the older half of a long log, as after Valkey's lines for 4,096 slots; the file is complete.
log=$(control LOG n7)
if [ "${#log}" -lt 200000 ]; then file=$(cat logs/n7.log); else file=$(tail -c $((${#log} + 1)) logs/n7.log); fi
[ "$log" = "$file" ] || fail "--logs and SLOTSCOPE LOG differ"
if ! grep -q '^4711:M .* # DEBUG LOG: hello' logs/n7.log || grep -q '^4711:.* \* ' logs/n7.log; then fail "the log does not obey loglevel"; fi
control LOG n9 | grep -q "name of one node" || fail "SLOTSCOPE LOG accepts an unknown node"

verdict "$(basename "$cli") on virtual nodes and on real servers of $profile"
