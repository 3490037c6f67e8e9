#!/bin/sh
# `make pictures`: the key moments of the lessons, and large clusters, as PNG files at 1920x1080 and 1280x720.
#   .ci/pictures.sh BUILD FOLDER
# The picture of README.md is FOLDER/failover-3.png; after a change it is copied to docs/pictures/failover.png.
set -eu
out=$1
folder=$2
mkdir -p "$folder"
shot() { # name scenario times options...
    name=$1 scenario=$2 times=$3
    shift 3
    "$out/slotscope-view" --render "$scenario" --at "$times" -o "$folder/$name.png" --size 1920x1080 "$@"
    "$out/slotscope-view" --render "$scenario" --at "$times" -o "$folder/$name-small.png" --size 1280x720 "$@"
}
# The moment so many microseconds after a scenario's first record with these words: it moves when the scenario changes.
after() { # SCENARIO WORDS MICROSECONDS
    "$out/slotscope" run "$1" --quiet --json "$folder/run.json" >"$folder/run.txt"
    awk -v words="$2" -v more="$3" '
        $0 ~ words { split($0, at, /"time":|,"cause"/); printf "%.6f", at[2] / 1e9 + more / 1e6; exit }' "$folder/run.json"
    rm "$folder/run.json" "$folder/run.txt"
}
lessons=scenarios/lessons
shot birth $lessons/05-birth-of-a-cluster.lua 1,4.2,9,14,end --select n1
shot replicas $lessons/08-primaries-and-replicas.lua 13.2,24.18,25.4,50,end --select n5
shot rumour $lessons/06-the-mesh-and-the-rumour.lua 1.2,60,80,105,end --tab agreement
asked=$(after $lessons/09-anatomy-of-a-failover.lua '"ELECTION_STARTED"' 700)
voted=$(after $lessons/09-anatomy-of-a-failover.lua '"ELECTION_STARTED"' 2000)
shot failover $lessons/09-anatomy-of-a-failover.lua "13,18.5,$asked,$voted,23,end" --select n5
shot votes $lessons/10-who-may-vote.lua 12.9,45,70,150,end --select n4
shot split $lessons/11-split-brain.lua 12,19,21.8,30,end --tab agreement
shot tags $lessons/20-hash-tags-and-limits.lua 6.2,21.15,33.4,40.5,end --select n2
shot healing $lessons/12-healing-epochs-factions.lua 20,35,85,160,end --tab agreement
incidents=scenarios/incidents
shot new-addresses $incidents/new-addresses.lua 14,622,650
shot closed-bus-port $incidents/closed-bus-port.lua 7,20,632
shot big-key $incidents/big-key.lua 10,14,90
shot full-memory $incidents/full-memory.lua 12,79
shot two-in-one-zone $incidents/two-in-one-zone.lua 20,95,705
shot forgotten-node $incidents/forgotten-node.lua 15,645
shot ten-seconds $incidents/ten-seconds.lua 7.5,12,17.5
shot lost-on-healing $incidents/lost-on-healing.lua 8,20,26.5,31
shot upgrade scenarios/drills/upgrade.lua 6,20,34,58
shot zones-60 scenarios/drills/zones-60.lua 15,26,end
shot big-300 scenarios/drills/big-300.lua 28,end
shot moves tests/scenarios/scripts/good/moves.lua 6.5,7.6,end --select n1
shot moves-60 tests/scenarios/scripts/good/moves.lua end --set primaries=20 --set replicas=2
cat >"$folder/atomic.lua" <<'END'
profile { name = "valkey-9.1" }
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", formed = true }
c:client { name = "shop", rate = 500, keys = "order:{1..2000}" }
wait "5s"
c:reshard { slots = 2000, from = c.n1, to = c.n2, atomic = true }
wait "5s"
END
copied=$(after "$folder/atomic.lua" '"step":"copies","keys":[1-9]' 10)
paused=$(after "$folder/atomic.lua" '"step":"pauses"' 10)
shot atomic "$folder/atomic.lua" "$copied,$paused,6"
rm "$folder/atomic.lua"
shot operation tests/scenarios/scripts/good/restart_and_scale.lua 4.5,12,18.5,26,31
shot operation-30 tests/scenarios/scripts/good/restart_and_scale.lua 4.5,12,40 --set primaries=10 --set zones=3
# Two futures of lesson 9; docs/pictures/futures.png is the first one, at 1456x819.
for size in 1920x1080 1280x720; do
    "$out/slotscope" fork $lessons/09-anatomy-of-a-failover.lua --at 15s --do 'c.n2:kill()' -o "$folder/futures-$size.png" --size $size
done
