#!/bin/sh
# Twins of clusters with IPv6 addresses, names and TLS ports keep them: in a run, its trace, the JSON export, the
# scenario of the trace, and with --anonymous. Usage: addresses.sh BUILD
set -eu
program=$1/slotscope
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/again"

has() { grep -qF -- "$1" "$2" || { echo "$2 lacks $1:"; cat "$2"; exit 1; }; }

# Three machines with a primary and a replica each. In the address, M is the machine and P the last digit of the port.
list() {
    for i in 1 2 3 4 5 6; do
        case $i in
        1) role="myself,master - 0 0 1 connected 0-5460" ;;
        2) role="master - 0 0 2 connected 5461-10922" ;;
        3) role="master - 0 0 3 connected 10923-16383" ;;
        *) role="slave $(printf %040d $((i % 3 + 1))) 0 0 $((i % 3 + 1)) connected" ;;
        esac
        printf '%040d %s %s\n' "$i" "$(echo "$1" | sed "s/M/$(((i - 1) % 3 + 1))/g; s/P/$i/g")" "$role"
    done >"$work/nodes.txt"
}

# Writes the twin with these options, and runs it.
play() {
    "$program" twin "$work/nodes.txt" -o "$work/twin.lua" "$@" >"$work/out" 2>&1
    cat >>"$work/twin.lua" <<'LUA'
c.n1:call "GET foo"
expect(#c:zone(c.n1.zone) == 2, "a zone is a machine")
local sharing = 0
for _, each in ipairs(c.nodes) do sharing = sharing + (each.ip == c.n1.ip and 1 or 0) end
expect(sharing == 2 and c:explain().healthy, "two nodes share each machine")
LUA
    "$program" run "$work/twin.lua" --trace "$work/twin.trace" --json "$work/twin.json" --quiet
}

# The addresses of the list, and how MOVED names the third node in the twin and in the anonymous twin.
check() {
    list "$1"
    play
    has "MOVED 12182 $2" "$work/twin.json"
    has "\"$2@" "$work/twin.json"
    "$program" check "$work/twin.trace" >"$work/out"
    "$program" run "$work/twin.trace" --lua >"$work/again/twin.lua"
    "$program" run "$work/again/twin.lua" --json "$work/again.json" >"$work/out"
    has "MOVED 12182 $2" "$work/again.json"
    play --anonymous
    has "MOVED 12182 $3" "$work/twin.json"
    if grep -F "${2%:*}" "$work/twin.lua"; then exit 1; fi
    rm "$work/twin.lua"
}

check '2001:db8:M::5:700P@1700P' 2001:db8:3::5:7003 fd00:3::1:7003
check 'db.rackM.internal:700P@1700P' db.rack3.internal:7003 host-1.zone-3.example:7003
check '172.16.M.5:0@1700P,,tls-port=700P' 172.16.3.5:7003 10.3.0.1:7003
check '172.16.M.5:600P@1700P,,tls-port=700P' 172.16.3.5:7003 10.3.0.1:7003
check '172.16.M.5:700P@1700P,,tls-port=600P' 172.16.3.5:7003 10.3.0.1:7003

# CLUSTER NODES does not show TLS, but redis.conf does, and whether replicas can connect.
list '172.16.M.P:6380@16380'
for replication in "yes:up" "no:down" ":down"; do
    printf 'port 0\ntls-port 6380\ntls-cluster yes\ncluster-node-timeout 2000\n' >"$work/redis.conf"
    [ -z "${replication%:*}" ] || echo "tls-replication ${replication%:*}" >>"$work/redis.conf"
    "$program" twin "$work/nodes.txt" "$work/redis.conf" -o "$work/twin.lua" >"$work/out" 2>&1
    echo "wait '7s' expect(c.n4:call 'INFO replication':find 'link_status:${replication#*:}', '$replication')" \
        >>"$work/twin.lua"
    "$program" run "$work/twin.lua" --quiet
done

# Nodes that only a nodes.conf names, and that later start on other hosts, are in the keyframes of a trace.
"$program" run tests/scenarios/scripts/good/foreign_nodes_conf.lua \
    --trace "$work/absent.trace" --json "$work/absent.json" >"$work/out"
"$program" check "$work/absent.trace" >"$work/out"
has '"node bbbbbbbb"' "$work/absent.json"
echo "addresses: ok"
