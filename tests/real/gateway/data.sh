#!/bin/sh
# Data that moves between redis-servers and virtual nodes: dump.rdb files both ways, MIGRATE, and a redis-server that follows a node.
#   tests/real/gateway/data.sh BUILD
set -u
PATH=$PWD/tests/real/bin:$PATH
suite=data
. tests/e2e/wants.sh
real=17300 ours=17320 whole=17340

started=""
finish() {
    for process in $started; do kill "$process" 2>/dev/null; done
    wait
    rm -rf "$work"
}
trap finish EXIT
trap "exit 1" INT TERM

server() { # server NUMBER: a redis-server whose folder is real$1, on port $real + $1
    mkdir -p "real$1"
    redis-server --port $((real + $1)) --save "" --dir "$work/real$1" --bind 127.0.0.1 --enable-debug-command yes >"real$1.log" 2>&1 &
    started="$started $!"
}
serves() { # serves PORT ARGUMENTS...: virtual nodes
    port=$1
    shift
    "$program" serve "$@" --profile "$(real_release.py)" --port "$port" >"serve$port.log" 2>&1 &
    started="$started $!"
}
awaits() { # awaits WANTED COMMAND...: for up to 10 s
    wanted=$1
    shift
    checks=$((checks + 1))
    for _ in $(seq 100); do
        got=$("$@" 2>&1 </dev/null | tr -d '\r')
        [ "$got" = "$wanted" ] && return
        sleep 0.1
    done
    fail "$*: \"$got\", not \"$wanted\""
}
digest() { redis-cli -p "$1" DEBUG DIGEST; }

cat >lone.lua <<'END'
title "A server without a cluster"
node "cluster-enabled no"
END

# Values of all kinds, small and large.
server 0
awaits PONG redis-cli -p $real PING
redis-cli -p $real EVAL 'for i = 1, 300 do local n = tostring(i)
    redis.call("SET", "text:" .. n, string.rep(n, i)) redis.call("SET", "number:" .. n, i * i * i * 1000)
    redis.call("RPUSH", "list", n, string.rep("x", i)) redis.call("SADD", "integers", i * 300) redis.call("SADD", "words", "w" .. n)
    redis.call("HSET", "hash:" .. i % 3, n, string.rep("v", i % 3 * 40)) redis.call("ZADD", "ranks:" .. i % 7, i / 8, n)
    redis.call("XADD", "stream", i .. "-1", "name", n, "value", i) end
    redis.call("XGROUP", "CREATE", "stream", "group", "0") redis.call("XREADGROUP", "GROUP", "group", "me", "COUNT", 9, "STREAMS", "stream", ">")
    redis.call("XDEL", "stream", "3-1") redis.call("SET", "short-lived", 1, "EX", 5000)' 0 >/dev/null
redis-cli -p $real SAVE >/dev/null
data=$(digest $real) keys=$(redis-cli -p $real DBSIZE)

# A node begins with the file, and gives the same data away.
serves $ours lone.lua --rdb real0/dump.rdb
awaits "$data" digest $ours
mkdir real1
timeout 20 redis-cli -p $ours --rdb real1/dump.rdb >/dev/null 2>&1
holds "redis-check-rdb finds a fault" redis-check-rdb real1/dump.rdb
server 1
awaits "$data" digest $((real + 1))

# A redis-server follows a node, and MIGRATE takes a key back.
redis-cli -p $((real + 1)) FLUSHALL >/dev/null
redis-cli -p $((real + 1)) REPLICAOF 127.0.0.1 $ours >/dev/null
awaits "$data" digest $((real + 1))
redis-cli -p $ours SET more 1 >/dev/null
redis-cli -p $ours RPUSH list more >/dev/null
awaits "$(digest $ours)" digest $((real + 1))
awaits "OK" redis-cli -p $real MIGRATE 127.0.0.1 $ours "" 0 5000 REPLACE KEYS list stream text:300
awaits "$(digest $ours)" digest $((real + 1))

# A cluster takes each key at the owner of its slot, from one file or several.
redis-cli -p $real FLUSHALL >/dev/null
redis-cli -p $real SET other 1 >/dev/null
redis-cli -p $real --rdb other.rdb >/dev/null 2>&1
serves $whole --rdb real1/dump.rdb --rdb other.rdb
awaits 1 redis-cli -c -p $whole GET other
awaits 299 redis-cli -c -p $whole XLEN stream
checks=$((checks + 1))
all=0
for i in 0 1 2; do all=$((all + $(redis-cli -p $((whole + i)) DBSIZE))); done
[ "$all" = $((keys + 1)) ] || fail "the cluster has $all keys, not $((keys + 1))"

# A reply of megabytes arrives whole.
redis-cli -p $ours EVAL 'for i = 1, 30000 do redis.call("RPUSH", "large", i .. string.rep(tostring(i * 7919), 40)) end' 0 >/dev/null
checks=$((checks + 1))
size=$(redis-cli -p $ours LRANGE large 0 -1 | wc -c)
[ "$size" -gt 6000000 ] || fail "a reply of 6 MB has $size bytes"
awaits PONG redis-cli -p $ours PING

# Imports are a part of the run, and files that cannot be read are refused.
wants 0 run whole --rdb real1/dump.rdb --trace import.trace
wants 0 run import.trace
holds "the run that was played again is another one" grep -q 'the same run' out
wants 2 run fresh --rdb real1/dump.rdb
holds "no word about the missing owner" grep -q 'formed = true' err
head -c 3000 real1/dump.rdb >cut.rdb
wants 2 run whole --rdb cut.rdb
holds "no word about the cut" grep -q 'is truncated' err
wants 2 run whole --rdb lone.lua
wants 2 run whole --rdb missing.rdb

verdict "data from and to redis-servers"
