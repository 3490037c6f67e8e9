#!/bin/sh
# Applications as their authors would write them, on six redis-servers and on six virtual nodes by turns, while a primary dies and returns and slots
# move that hold their keys. Prints what each has seen, and compares. All of it has a network of its own, in which a firewall cuts; so it needs root.
#   tests/real/applications/compare.sh BUILD [RUNS [FIRST SEED [APPLICATION...]]]
# Applications: orders-ioredis orders-node-redis jobs sessions leaderboard
set -eu
PATH=$PWD/tests/real/bin:$PATH
if [ "$(id -u)" != 0 ] || ! unshare -n true 2>/dev/null; then
    echo "slotscope: network namespaces are for root: run it as root, or in a container that may have them" >&2
    exit 2
fi
[ -n "${IN_OWN_NETWORK:-}" ] || IN_OWN_NETWORK=1 exec unshare -n "$0" "$@"
ip link set lo up
nft add table ip wall
nft 'add chain ip wall in { type filter hook input priority 0; }'

program=$PWD/$1/slotscope
runs=${2:-3}
first=${3:-1}
shift
[ $# = 0 ] || shift
[ $# = 0 ] || shift
applications=${*:-orders-ioredis orders-node-redis jobs sessions leaderboard}
work=$(mktemp -d)
port=7000
side=""
started=""
end_all() {
    for process in $started; do kill -9 "$process" 2>/dev/null || true; done
    started=""
    wait
}
trap 'end_all; rm -rf "$work"' EXIT
trap 'exit 1' INT TERM
echo 'cluster { primaries = 3, replicas = 1, formed = true, node_timeout = "2s" }' >"$work/six.lua"

# Node NUMBER, from 0, is at this address: real servers have one each, so that the firewall knows who sends.
host() { [ $side = real ] && echo "127.0.0.1$1" || echo 127.0.0.1; }
cli() { # NUMBER COMMAND...
    number=$1
    shift
    redis-cli -h "$(host "$number")" -p $((port + number)) "$@"
}
start_real() { # NUMBER
    redis-server --port $((port + $1)) --cluster-enabled yes --cluster-node-timeout 2000 --repl-diskless-sync-delay 0 --dir "$work/real/$1" \
        --save "" --protected-mode no --bind "127.0.0.1$1" --bind-source-addr "127.0.0.1$1" >/dev/null 2>&1 &
    eval "server$1=$!"
    started="$started $!"
}
start_cluster() { # SEED
    if [ $side = virtual ]; then
        "$program" serve "$work/six.lua" --port $port --seed "$1" >/dev/null 2>&1 &
        started="$started $!"
        sleep 3
        return
    fi
    rm -rf "$work/real"
    nodes=""
    for i in 0 1 2 3 4 5; do
        mkdir -p "$work/real/$i"
        start_real $i
        nodes="$nodes 127.0.0.1$i:$((port + i))"
    done
    sleep 1
    # shellcheck disable=SC2086
    redis-cli --cluster create $nodes --cluster-replicas 1 --cluster-yes >/dev/null
    sleep 3
}

# KILL, RESTART, FREEZE, THAW or CUT a primary, by its number; HEAL
fault() {
    if [ $side = virtual ]; then
        # shellcheck disable=SC2046
        cli 5 SLOTSCOPE "$1" $([ "$1" = HEAL ] || echo "n$(($2 + 1))") >/dev/null
        return
    fi
    [ "$1" = HEAL ] || eval "process=\$server$2"
    case $1 in
    KILL) kill -9 "$process" ;;
    RESTART) start_real "$2" ;;
    FREEZE) kill -STOP "$process" ;;
    THAW) kill -CONT "$process" ;;
    CUT)
        nft add rule ip wall in ip saddr "127.0.0.1$2" ip daddr 127.0.0.10-127.0.0.15 drop
        nft add rule ip wall in ip daddr "127.0.0.1$2" ip saddr 127.0.0.10-127.0.0.15 drop
        ;;
    HEAL) nft flush chain ip wall in ;;
    esac
}
owner() { cli 5 CLUSTER NODES | awk -v slot="$1" '$3 ~ /master/ && $9 ~ "^" slot "-" { print $1 }'; } # of the slots that begin with this one
# 120 slots, from the owner of slot 0 to the second primary
reshard() {
    begun=$(date +%s%3N)
    redis-cli --cluster reshard "$(host 5):$((port + 5))" --cluster-from "$(owner 0)" --cluster-to "$(cli 1 CLUSTER MYID)" --cluster-slots 120 \
        --cluster-yes >"$work/reshard" 2>&1 || echo "  redis-cli --cluster reshard has failed: $(tail -1 "$work/reshard")"
    reshard_took=$(($(date +%s%3N) - begun))
}
one_dies() {
    sleep 3
    fault KILL 0
    sleep 6
    fault RESTART 0
    sleep 2
    reshard
}
others_stand_still() {
    fault FREEZE 1
    sleep 5
    fault THAW 1
    sleep 4
    fault CUT 2
    sleep 6
    fault HEAL
}

play() { # APPLICATION SEED
    start_cluster "$2"
    at="$(host 5) $((port + 5))"
    case $1 in
    orders-*) command="orders.js $at 33 ${1#orders-}" ;;
    jobs) command="jobs.js $at 10000 500" ;;
    *) command="$1.js $at 20" ;;
    esac
    : >"$work/seen" # the last application's lines would begin the story too early
    # shellcheck disable=SC2086
    node tests/real/applications/$command >"$work/seen" 2>"$work/errors" &
    application=$!
    started="$started $application"
    until [ -s "$work/seen" ] || ! kill -0 $application; do sleep 0.1; done
    one_dies
    case $1 in orders-*) others_stand_still ;; esac
    wait $application || echo "  $1 has failed: $(head -5 "$work/errors")"
    end_all
    seen=$(tail -1 "$work/seen" | sed "s/\"work\":{/&\"reshard\":$reshard_took,/")
    echo "  $side $seen"
    echo "$1 $side $seen" >>"$work/all"
}

for run in $(seq "$first" $((first + runs - 1))); do
    for application_name in $applications; do
        echo "$application_name, run $run"
        for side in real virtual; do play "$application_name" "$run"; done
    done
done
node tests/real/applications/judge.js "$work/all"
