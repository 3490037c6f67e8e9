#!/bin/sh
# Each known defect occurs in exactly the versions whose real servers have it, and its repair works (docs/reference/known-defects.md).
#   tests/e2e/explain/known_defects.sh BUILD
set -u
suite=known_defects
root=$PWD
. tests/e2e/wants.sh

profiles="redis-7.0 redis-8.6 valkey-9.1"

# occurs_in VERSIONS SCENARIO SEEDS OPTIONS...: among $profiles.
occurs_in() {
    versions=$1 name=$2 seeds=$3 found=
    shift 3
    for profile in $profiles; do
        rm -rf results
        wants 0 sweep "$name" --profile "$profile" --seeds "1..$seeds" --jobs 1 -o results "$@"
        if grep -q '"reports":{[^}]*:[1-9]' results/results.jsonl; then found="$found ${profile#*-}"; fi
    done
    holds "$name $* occurs in '${found# }', not in '$versions'" test "${found# }" = "$versions"
}

occurs_in "7.0" lost-slot 40
occurs_in "7.0" lost-slot 2 --set staged=true
occurs_in "7.0 8.6 9.1" stale-vote 3
occurs_in "" stale-vote 3 --set careful=true
occurs_in "8.6" stale-claim 3
occurs_in "" stale-claim 3 --set careful=true
occurs_in "7.0 8.6 9.1" abandoned-slot 2
occurs_in "9.1" unsynced-promotion 2
occurs_in "" unsynced-promotion 2 --set careful=true
occurs_in "7.0" emptied-replica 3
occurs_in "9.1" dropped-import 3
wants 0 run dropped-import --profile redis-8.6 --set returning=true
holds "a returning slot keeps its key" grep -q "key lost = 1" out
occurs_in "" dropped-import 3 --set careful=true
occurs_in "8.6" "$root/tests/real/defects/foreign-keys-deleted.lua" 2
occurs_in "" "$root/tests/real/defects/foreign-keys-deleted.lua" 2 --set careful=true
occurs_in "8.6" late-takeover 2
occurs_in "" late-takeover 2 --set careful=true
# As on real servers, the demoted source closes its channel when it synchronizes.
sed '/^if setting("careful"/,$d' "$root/scenarios/defects/late-takeover.lua" >channel.lua
cat >>channel.lua <<'END'
expect(c.n1:call("CLIENT LIST"):find "syncslots", "the channel is open")
heal() cut(c.n1, c.n2) wait "5s"
expect(not c.n1:call("CLIENT LIST"):find "syncslots", "the channel is closed")
END
wants 0 run channel.lua --profile redis-8.6
occurs_in "8.6 9.1" fix-deletes-keys 6
occurs_in "8.6" sub-replica 12
occurs_in "9.1" stale-open-slot 3
occurs_in "8.6" lowered-epoch 3
occurs_in "7.0 8.6" stale-role 20
occurs_in "8.6" slot-on-replica 6
occurs_in "8.6" unelected-primary 2

# The other releases that were run. A defect that fewer than a fifth of their simulated runs show is not tested.
profiles="redis-7.2 redis-7.4 redis-8.0 redis-8.8"
occurs_in "" lost-slot 2 --set staged=true
occurs_in "" emptied-replica 2
for name in stale-vote stale-claim abandoned-slot stale-role; do occurs_in "7.2 7.4 8.0 8.8" $name 6; done
for name in fix-deletes-keys late-takeover "$root/tests/real/defects/foreign-keys-deleted.lua"; do occurs_in "8.8" "$name" 6; done
for name in dropped-import stale-open-slot unsynced-promotion; do occurs_in "" $name 2; done
profiles=redis-8.8
for name in sub-replica lowered-epoch slot-on-replica unelected-primary; do occurs_in "8.8" $name 12; done
profiles="valkey-7.2 valkey-8.0 valkey-8.1 valkey-9.0"
occurs_in "" lost-slot 2 --set staged=true
for name in stale-claim emptied-replica late-takeover sub-replica; do occurs_in "" $name 3; done
occurs_in "7.2 8.0 8.1 9.0" abandoned-slot 2
occurs_in "7.2 8.0 8.1 9.0" stale-vote 3
occurs_in "7.2" stale-role 20
for name in stale-open-slot unsynced-promotion "$root/tests/real/defects/slot-on-replica-setslot.lua"; do occurs_in "8.0 8.1 9.0" "$name" 3; done
occurs_in "8.1 9.0" fix-deletes-keys 6
for name in dropped-import "$root/tests/real/defects/slot-on-replica-missed.lua"; do occurs_in "9.0" "$name" 2; done
profiles="redis-8.10 redis-8.12 valkey-9.2"
for name in abandoned-slot fix-deletes-keys; do occurs_in "8.10 8.12 9.2" $name 6; done
for name in late-takeover lowered-epoch unelected-primary; do occurs_in "8.10 8.12" $name 2; done
for name in sub-replica stale-role slot-on-replica; do occurs_in "8.10" $name 8; done
for name in stale-open-slot unsynced-promotion; do occurs_in "9.2" $name 2; done
verdict "the known defects of the servers"
