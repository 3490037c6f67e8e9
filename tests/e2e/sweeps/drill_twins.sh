#!/bin/sh
# A drill knows the data and the state of a twin, or says that it does not.
#   tests/e2e/sweeps/drill_twins.sh BUILD
# shellcheck disable=SC2016 # texts for another shell
set -u
suite=drill_twins
. tests/e2e/wants.sh

prints() { holds "\"$1\" is not printed" sh -c 'tr -s " \n" "  " <out | grep -qF -- "$0"' "$1"; }
omits() { holds "\"$1\" is printed" sh -c '! tr -s " \n" "  " <out | grep -qiF -- "$0"' "$1"; }

# state KEYS BYTES LINE...: three primaries and their replicas. A line that begins with a number is only for that node.
state() {
    keys=$1 bytes=$2
    shift 2
    echo "10.0.1.1:6379> cluster nodes"
    printf '%040d 10.0.1.%d:6379@16379 %s - 0 0 %d connected %s\n' 1 1 myself,master 1 0-5460 2 2 master 2 5461-10922 3 3 master 3 10923-16383
    for i in 1 2 3; do printf '%040d 10.0.1.%d:6379@16379 slave %040d 0 0 %d connected\n' $((i + 3)) $((i + 3)) "$i" "$i"; done
    for i in 1 2 3 4 5 6; do
        printf '%s\n' "10.0.1.$i:6379> info" "# Server" redis_version:7.2.11 "# Memory" "used_memory:$bytes" used_memory_startup:1000000
        printf '%s\n' "# Keyspace" "db0:keys=$keys,expires=0,avg_ttl=0"
        printf '%s\n' "$@" | sed -n "s/^$i //; /^[1-6] /!p"
    done
}
once="--seeds 1..1 --jobs 1"

# Whether the data fits. Each primary has 10 MB of data, and n2 gets a tenth of the slots of n1.
# rehearse STATUS LIMIT SED-SCRIPT [OPTION...]
rehearse() {
    state 1000 11000000 "maxmemory:$2" maxmemory_policy:noeviction >state.txt
    wants 0 twin state.txt -o twin.lua
    { sed "$3" twin.lua && echo 'c:reshard { slots = 546, from = c.n1, to = c.n2 }'; } >plan.lua
    expected=$1
    shift 3
    # shellcheck disable=SC2086
    wants "$expected" drill plan.lua --during --faults replica $once "$@"
}
rehearse 1 16000000 '' --json drill.json --junit drill.xml -o folder
prints "Incomplete: no run has failed, but it is unknown whether the data fits."
holds "the room of n2 is not 3 to 5 MB" grep -Eq 'n2 has room for [34]\.. MB, which is [4-6]\.. times the (0\.[7-9]|1\.0) MB' out
prints "even = true"
holds "the JSON is not incomplete" grep -Eq '"verdict":\s*"incomplete"' drill.json
holds "JUnit has no error" grep -q '<error' drill.xml
wants 1 merge folder -o merged
prints "unknown whether the data fits"
rehearse 0 22000000 '' # all data of n1 would fit
rehearse 0 16000000 's/^local c = cluster {/& even = true,/'
rehearse 1 13000000 's/^local c = cluster {/& even = true,/'
prints "n2 would use 9"
rehearse 1 16000000 's/n1 = { count = 1000, .*/n1 = 1000,/'
prints "the twin lacks the size of the data of n1"
measured() { printf 's/\\(n1 = { count = 1000, [^}]*\\) }/\\1, %s }/' "$1"; }
rehearse 0 16000000 "$(measured 'slots = { { 0, 5000, 300, 3 }, { 5001, 5001, 700, 7 } }')"
rehearse 1 16000000 "$(measured 'slots = { { 7, 7, 700, 7 }, { 0, 5460, 300, 3 } }')"
prints OOM
rehearse 1 16000000 "$(measured 'unmeasured = "6MB", slots = { { 0, 5460, 1000, 1 } }')"
prints "unknown whether the data fits"
rehearse 2 16000000 "$(measured 'slots = { { 6000, 6001, 1, 1 } }')"

# The scenario of a trace has the same ranges, also as a scale model.
cat >ranges.lua <<'END'
local c = cluster { primaries = 3, keys = { n1 = { count = 9000000, memory = "9GB", slots = { { 0, 5460, 8, 1 }, { 9, 9, 1, 8 } } } } }
local function used(node) return tonumber(node:call("INFO memory"):match "used_memory:(%d+)") end
c:move_slot(9, c.n2)
expect(math.abs(used(c.n2) / used(c.n1) - 8) < 0.1, "the slot has eight times the memory of all others")
END
wants 0 run ranges.lua --quiet --trace ranges.trace
wants 0 run ranges.trace --lua
holds "the ranges are not in the scenario of the trace" grep -q '{ 9, 9, 1000000, ' out

# The keys of an RDB file replace the placeholders of their node. Its 100 keys in slot 0 have 10 MB, like those.
python3 - <<'END'
import struct
def string(value): return b"\x80" + struct.pack(">I", len(value)) + value
keys = b"".join(b"\0" + string(b"{06S}%d" % number) + string(b"x" * 100_000) for number in range(100))
open("hot.rdb", "wb").write(b"REDIS0009\xfe\0" + keys + b"\xff" + bytes(8))
END
rehearse 1 16000000 '' --rdb hot.rdb -o loaded
prints OOM
prints "--rdb hot.rdb --trace run.trace"
# shellcheck disable=SC2046
wants 1 $(sed -n 's/.*Reproduce: slotscope //p' out | head -n 1)
prints OOM
rehearse 2 16000000 '' -o loaded --resume
echo 'expect(c.n1:call "DBSIZE" == 100 and c.n2:call "DBSIZE" == 1000, "only n1 has the keys of the file")' >>twin.lua
wants 0 run twin.lua --rdb hot.rdb

# drill STATUS KINDS FILE...
drill() {
    expected=$1 kinds=$2
    shift 2
    # shellcheck disable=SC2086
    wants "$expected" drill "$@" --faults "$kinds" $once
}

# Persistence
state 100 2000000 aof_enabled:0 >state.txt
drill 0 restart,rolling,power state.txt
prints "restart, power: it is unknown whether the nodes save their data"
prints "Rolling restart 1 of 1"
for row in 'save 3600 1 300 100 60 10000|0' 'cluster-enabled yes|0' 'appendonly yes|0' 'save ""|1' 'maxclients 500|2'; do
    echo "${row%|*}" >redis.conf
    state 100 2000000 >state.txt
    drill "${row#*|}" restart state.txt redis.conf
done

# Faults of the input, without an invented cause
echo 'save 3600 1' >redis.conf
state 100 2000000 '2 rdb_last_bgsave_status:err' >state.txt
drill 1 nodes,restart state.txt redis.conf
prints "Before the first failure: degraded The last snapshot of n2 failed."
prints "restart: n2 cannot write its data"
state 100 2000000 aof_enabled:1 '2 aof_last_write_status:err' >state.txt
drill 1 nodes state.txt
prints "Before the first failure: degraded"
omits "is full"
state 100 2000000 '5 master_link_status:down' >state.txt
drill 1 nodes state.txt
prints "n5 has no link to its primary n2"
omits masterauth
for row in '|1' 'hunter2|0'; do
    state 100 2000000 >state.txt
    for i in 1 2 3 4 5 6; do
        printf '10.0.1.%s:6379> config get *\n1) "requirepass"\n2) "hunter2"\n3) "masterauth"\n4) "%s"\n' $i "$([ $i = 2 ] && echo "${row%|*}" || echo hunter2)"
    done >>state.txt
    drill "${row#*|}" rolling state.txt -o "passwords${row#*|}"
    holds "the twin has the password" sh -c "! grep -rq hunter2 out passwords${row#*|}"
    wants 0 explain state.txt
    holds "explain is wrong about masterauth" test "$(grep -c '10.0.1.2:6379 has an empty' out)" = "${row#*|}"
done

# Big twins
state 4000 8000000000 >state.txt
drill 0 restart state.txt redis.conf
prints "100 MB/s"
holds "the time of the restart is not reported" grep -Eq 'restart at once +1 of 1 +1[5-9][0-9]\.[0-9] s' out
state 10000000 1500000000 | grep -v '^0*4 ' | sed '/^10.0.1.4:6379>/,/^db0/d' >state.txt
drill 1 nodes state.txt
holds "the lost keys are not to scale" grep -Eq 'and 100000[0-9][0-9] keys are lost' out
sed -i.old '/^used_memory/d' state.txt
drill 1 nodes state.txt
holds "the lost keys of unknown size are not to scale" grep -Eq 'and 100000[0-9][0-9] keys are lost' out

verdict "twins in drills"
