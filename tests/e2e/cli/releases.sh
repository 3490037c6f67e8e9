#!/bin/sh
# Which release a run simulates, and how each output says so.
#   tests/e2e/cli/releases.sh BUILD
set -u
suite=releases
root=$PWD
. tests/e2e/wants.sh

prints() { holds "\"$1\" is not printed" grep -qF -- "$1" out; }

cat >reshard.lua <<'END'
local c = cluster { primaries = 3, replicas = 1, node_timeout = "500ms", formed = true }
wait "1s"
c:reshard { slots = 20, from = c.n1, to = c.n2 }
END
for row in 'redis-7.0|Redis 7.0.15' 'valkey-8.0|Valkey 8.0.14' 'valkey-8.0.1|Valkey 8.0.1'; do
    wants 0 run reshard.lua --profile "${row%|*}" --trace saved.trace
    prints "${row#*|}, "
    wants 0 run saved.trace
    prints "${row#*|}, "
done
wants 0 run crash
prints "Redis 8.12.2, "
{ cat reshard.lua; echo 'c.n4:restart { profile = "redis-7.2" } wait "1s"'; } >mixed.lua
wants 0 run mixed.lua
prints "Redis 7.0.15 and Redis 7.2.17, "

{ cat reshard.lua; echo 'c.n1:meet(node { profile = "valkey-9.2" }) wait "1s"'; } >clash.lua
wants 2 run clash.lua --profile redis-8.12
holds "the refusal has no reason" grep -q 'cannot be in one cluster' err

# The crash between the target's reply and its broadcast is found with the default seeds.
wants 1 drill reshard.lua --during --faults target
prints "It moves slots key by key"
wants 0 drill reshard.lua --during --faults source,target --profile redis-8.12
prints "It moves slots by atomic migration"
prints "3 shards, Redis 8.12.2"
wants 1 drill "$root/scenarios/examples/nodes.txt" --faults nodes
prints "This assumes Redis 7.0.15; add the output of INFO"

sed 's/,master /,master,fail /; s/ master / master,fail /' "$root/scenarios/examples/nodes.txt" | sed 's/myself,master,fail/myself,master/' >down.txt
wants 1 explain down.txt
holds "the assumed release is not beside the verdict" sh -c "head -n 2 out | grep -q 'This assumes Redis 7.0'"
wants 1 explain down.txt --profile valkey-8.0.1 --details
holds "a named release is called assumed, or is not used" sh -c "! grep -q 'This assumes' out && grep -q 'rules of Valkey 8.0.1' out"
wants 2 explain "$root/scenarios/examples/cluster.txt" --profile valkey-8.0.1

# A run that was saved without an edition keeps the patch that its name had then.
version='local n = node { profile = "valkey-8.0" } print(n:call "INFO server":match "valkey_version:%S+", n:version())'
for row in '|8.0.1' 'edition = 2|8.0.14'; do
    printf 'replay { %s }\n%s\n' "${row%|*}" "$version" >saved.lua
    wants 0 run saved.lua
    holds "replay { ${row%|*} } is not on ${row#*|}" grep -Eq "valkey_version:${row#*|}\s+valkey-8.0$" out
done

for row in 'redis-8.12|array-slice-size 4096|0' 'redis-8.12|array-slice-sise 4096|2' 'redis-7.2|array-slice-size 4096|2'; do
    line=${row#*|}
    printf 'cluster { formed = true, conf = "%s" }\n' "${line%|*}" >conf.lua
    wants "${row##*|}" run conf.lua --profile "${row%%|*}"
done

verdict "releases"
