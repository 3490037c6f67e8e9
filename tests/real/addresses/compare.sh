#!/bin/sh
# `make compare-addresses`: plays the stories of tests/real/addresses/cases on real redis-servers and on virtual nodes, and shows where
# what the nodes see differs. Each real server has a network namespace of its own; a route drops what a firewall would. Needs root.
#   tests/real/addresses/compare.sh OUT [STORY...]
#
# A story has a step a line. There are six nodes, n1 to n6 at 10.0.0.1 to 10.0.0.6, and n4, n5, n6 are replicas of n3, n1, n2.
#   config N DIRECTIVE VALUE ...   CONFIG SET; "-" is an empty value
#   close bus|client N ...         a firewall drops what is sent to that port
#   open N ...                     no longer
#   kill N    start N [IP]         its process; it may come back at another address
#   meet N N                       the first is told CLUSTER MEET with the address of the second
#   get N KEY                      prints the reply
#   wait SECONDS
#   show    see N ...              prints what all nodes see, or these
set -eu
PATH=$PWD/tests/real/bin:$PATH
here=$(dirname "$0")
out=$1
shift
[ $# -gt 0 ] || set -- "$here"/cases/*.txt
if [ "$(id -u)" != 0 ] || ! unshare -nm true 2>/dev/null; then
    echo "slotscope: network namespaces are for root: run it as root, or in a container that may have them" >&2
    exit 2
fi
work=$out/addresses
mkdir -p "$work"
different=0
for story; do
    name=$(basename "$story" .txt)
    { cat "$here/virtual.lua"; awk -f "$here/virtual.awk" "$story"; } >"$work/$name.lua"
    "$out/slotscope" run "$work/$name.lua" --quiet --json "$work/$name.json" >"$work/$name.said"
    sed -n 's/.*"type":"REPORT","name":"line","value":"\(.*\)"}$/\1/p' "$work/$name.json" >"$work/$name.virtual"
    unshare -nm bash "$here/real.sh" "$work" "$story" >"$work/$name.real" 2>"$work/$name.log"
    if diff "$work/$name.real" "$work/$name.virtual" >"$work/$name.diff"; then
        echo "$name: the same, $(wc -l <"$work/$name.real") lines"
    else
        echo "$name: different (< real servers, > virtual nodes)"
        cat "$work/$name.diff"
        different=$((different + 1))
    fi
done
[ $different = 0 ]
