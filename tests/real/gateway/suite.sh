#!/bin/sh
# The cluster tests of Redis itself, which are written in Tcl, with a virtual node in place of each redis-server. They are not part of this
# repository: TESTS is the folder `tests` of the source of Redis 7.0, or of 8.6 with PROFILE=redis-8.6 and its redis-cli in PATH.
#   tests/real/gateway/suite.sh TESTS BUILD [UNIT...]          as in: tests/real/gateway/suite.sh ~/redis/tests build 04 27-endpoints
#   SERVER=redis-server tests/real/gateway/suite.sh TESTS BUILD        the same with real servers
#   LOGS=FOLDER keeps what each unit has printed. PORT=24000 is the port of a node that the tests do not use, and FIRST=30000 that of theirs
set -u
if [ $# -lt 2 ] || [ ! -f "$1/cluster/run.tcl" ]; then
    sed -n '2,7s/^# *//p' "$0"
    exit 2
fi
tests=$1 program=$PWD/$2/slotscope stand_in=$PWD/tests/real/gateway/suite/redis-server.py
shift 2
control=${PORT:-24000}
work=$(mktemp -d)
logs=${LOGS:-$work/logs}
serving=""
finish() {
    [ -z "$serving" ] || kill "$serving" 2>/dev/null
    wait
    rm -rf "$work"
}
trap finish EXIT
trap "exit 1" INT TERM

mkdir -p "$work/src" "$work/bin" "$logs"
for tool in kill ps; do ln -s "${stand_in%/*}/own_process.sh" "$work/bin/$tool"; done
cp -r "$tests" "$work/tests"
mkdir -p "$work/tests/cluster/tmp"
sed -i "s/redis_base_port 30000/redis_base_port ${FIRST:-30000}/" "$work/tests/instances.tcl"
for tool in redis-cli redis-benchmark; do ln -s "$(command -v $tool)" "$work/src/$tool"; done
if [ -n "${SERVER:-}" ]; then
    ln -s "$(command -v "$SERVER")" "$work/src/redis-server"
else
    printf '#!/bin/sh\nexec python3 -B "%s" %s "$@"\n' "$stand_in" "$control" >"$work/src/redis-server"
    chmod +x "$work/src/redis-server"
fi
echo 'title "A node that takes requests; the tests make the others"
node {}' >"$work/control.lua"

cd "$work" || exit 1
units=0 whole=0 steps=0
green=$(printf '\033\[0;32;49mOK')
for file in tests/cluster/tests/*.tcl; do
    unit=$(basename "$file" .tcl)
    if [ $# -gt 0 ]; then
        wanted=no
        for name in "$@"; do case "$unit" in "$name" | "$name-"*) wanted=yes ;; esac; done
        [ $wanted = yes ] || continue
    fi
    if [ -z "${SERVER:-}" ]; then
        "$program" serve control.lua --profile "${PROFILE:-redis-7.0}" --port "$control" >"$logs/$unit.nodes" 2>&1 &
        serving=$!
        for _ in $(seq 100); do redis-cli -p "$control" PING >/dev/null 2>&1 && break; sleep 0.1; done
    fi
    SUITE_WORK=$(pwd -P) PATH=$work/bin:$PATH TERM=xterm tclsh tests/cluster/run.tcl --single "/$unit.tcl" >"$logs/$unit" 2>&1
    if [ -n "$serving" ]; then
        kill "$serving" 2>/dev/null || echo "$unit: slotscope serve has ended before the tests"
        wait "$serving" 2>/dev/null
    fi
    serving=""
    passed=$(grep -c "$green" "$logs/$unit") # a step may have printed something before
    sed -i 's/\x1b\[[0-9;]*m//g' "$logs/$unit"
    wrong=$(grep -m1 -E 'FAILED|WARNING: Abort|^    while executing' "$logs/$unit")
    units=$((units + 1)) steps=$((steps + passed))
    if grep -q "GOOD! No errors" "$logs/$unit"; then
        whole=$((whole + 1))
        printf '%-34s %4d steps passed\n' "$unit" "$passed"
    else
        printf '%-34s %4d steps passed, then: %s\n' "$unit" "$passed" "${wrong:-$(tail -1 "$logs/$unit")}"
    fi
done
echo "$steps steps passed; $whole of $units units are whole"
[ "$whole" = "$units" ]
