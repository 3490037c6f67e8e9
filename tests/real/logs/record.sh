#!/bin/sh
# Prints the kinds of lines that four real servers log in a synchronization, a failover, two restarts and a manual failover.
# tests/cluster/test_server_log.c plays the same history on virtual nodes, and masks IDs, numbers and clients in the same way.
#   tests/real/logs/record.sh SERVER [PORT] >tests/real/logs/RELEASE.txt
# Then put a minus sign before the kinds that virtual nodes do not log. Of Redis 8.6, delete them instead.
# Put a question mark before those that only some runs or configurations have.
set -u
server=$1 first=${2:-24000} work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

start() {
    mkdir -p "$work/$1"
    "$server" --port $((first + $1)) --bind 127.0.0.1 --dir "$work/$1" --cluster-enabled yes --cluster-node-timeout 2000 \
        --repl-diskless-sync-delay 1 >>"$work/$1.log" 2>&1 &
    echo $! >"$work/$1.pid"
}
call() {
    node=$1
    shift
    redis-cli -p $((first + node)) "$@"
}
signal() { kill "-$1" "$(cat "$work/$2.pid")"; }

{
    for node in 0 1 2 3; do start $node; done
    sleep 1
    call 0 cluster addslotsrange 0 5000
    call 1 cluster addslotsrange 5001 10000
    call 2 cluster addslotsrange 10001 16383
    for number in 0 1 2 3; do call $number cluster set-config-epoch $((number + 1)); done
    for number in 1 2 3; do call 0 cluster meet 127.0.0.1 $((first + number)); done
    sleep 4
    call 3 cluster replicate "$(call 0 cluster myid)"
    sleep 4
    call 0 set b 1
    sleep 1
    signal KILL 0
    sleep 7
    start 0
    sleep 7
    call 0 cluster failover
    sleep 3
    signal TERM 3
    sleep 1
    start 3
    sleep 3
    signal TERM 0
    sleep 1
    for node in 1 2 3; do signal KILL $node; done
    wait
} >/dev/null 2>&1
cat "$work"/*.log | sed -nE 's/^[0-9]+:[MSC] [^:]*:[^ ]* //p' |
    sed -E "s/from 'id=[^']*'/from ''/; s/[0-9a-f]{40}/N/g; s/commit=[0-9a-f]*/commit=N/; s/[0-9]+/N/g" | LC_ALL=C sort -u
