#!/bin/sh
# redis-benchmark --cluster on six virtual nodes and on six redis-servers, in turn, so that the noise of the machine hits both. Prints requests a
# second, and their ratio: above 1 the virtual nodes are faster.
#   [PORT=17700] tests/real/gateway/bench.sh BUILD [REQUESTS]
set -eu
PATH=$PWD/tests/real/bin:$PATH
program=$PWD/$1/slotscope
requests=${2:-100000}
work=$(mktemp -d)
real=${PORT:-17700} ours=$((${PORT:-17700} + 100))
cd "$work"
started=""
trap 'for process in $started; do kill "$process" 2>/dev/null || true; done; wait; rm -rf "$work"' EXIT
trap 'exit 1' INT TERM

echo 'cluster { primaries = 3, replicas = 1, formed = true }' >six.lua
"$program" serve six.lua --port "$ours" >/dev/null 2>&1 &
started="$started $!"
nodes=""
for i in 0 1 2 3 4 5; do
    mkdir "$i"
    redis-server --port $((real + i)) --cluster-enabled yes --dir "$i" --save "" --bind 127.0.0.1 >/dev/null 2>&1 &
    started="$started $!"
    nodes="$nodes 127.0.0.1:$((real + i))"
done
sleep 1
# shellcheck disable=SC2086
redis-cli --cluster create $nodes --cluster-replicas 1 --cluster-yes >/dev/null
sleep 8 # replicas have their copies

run() { redis-benchmark --cluster -p "$1" -n "$requests" -P "$2" -q -t set,get,incr,lpush,rpush,lpop,rpop,sadd,hset,spop,zadd,zpopmin,lrange_100,mset 2>/dev/null | tr '\r' '\n' |
    sed -nE 's/^(.*): ([0-9.]+) requests per second.*/\2 \1/p'; }
for pipeline in 1 16; do
    run $real $pipeline >real.txt
    run $ours $pipeline >ours.txt
    echo "pipeline of $pipeline"
    paste -d ' ' ours.txt real.txt |
        awk '{ name = ""; half = NF / 2; for (i = 2; i <= half; i++) name = name " " $i; printf "  %-46s %8d %8d  %5.2f\n", name, $1, $(half + 1), $1 / $(half + 1) }'
done
