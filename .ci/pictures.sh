#!/bin/sh
# Renders pictures of the view.
#   .ci/pictures.sh BUILD FOLDER          `make pictures`: key moments of lessons and large clusters, at 1920x1080 and 1280x720
#   .ci/pictures.sh BUILD FOLDER manual   replaces docs/pictures, with FOLDER for its inputs; needs ImageMagick and a few minutes
#   .ci/pictures.sh BUILD FOLDER readme   `make readme-gif`: replaces the films in docs/pictures; needs ffmpeg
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
asked=$(after $lessons/09-anatomy-of-a-failover.lua '"ELECTION_STARTED"' 700)

# Copies FOLDER/NAME.png to the manual, with at most 255 colours.
publish() { # NAME WIDTH
    convert "$folder/$1.png" -resize "$2" +dither -colors 255 -strip "PNG8:docs/pictures/$1.png"
}
manual() {
    slotscope=$out/slotscope
    rm -rf "$folder/outages" "$folder/drill" "$folder/odds"
    cat >"$folder/freeze.lua" <<'END'
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", formed = true }
c:client { name = "shop", rate = 20 }
wait "5s"
if math.random(2) == 1 then c.n5:freeze() end
wait "3s"
c.n1:kill()
wait "7s"
END
    load='local c = cluster { primaries = 3, replicas = 1, node_timeout = "5s", formed = true } c:client { rate = 300 } wait "5s"'
    echo "$load"' c:rolling_restart() wait "10s"' >"$folder/careful.lua"
    echo "$load"' for _, n in ipairs(c.nodes) do n:kill() wait "2s" n:restart() wait "2s" end wait "5s"' >"$folder/careless.lua"
    printf '%s\n' 'seed 21 rules 2 attempt 1' 'name Mia Berg' 'nodes n2' 'nodes n5' 'cause partition n5' \
        'try c.n5:restart()' 'try c.n5:plug_in()' >"$folder/exam.txt"
    "$slotscope" twin tests/unit/twin/samples/sixty-nodes.txt -o "$folder/twin.lua"
    # The drill finds weak places, so its exit status is 1.
    "$slotscope" drill "$folder/twin.lua" --faults zones,nodes,restart,rolling --seeds 1 -o "$folder/drill" || [ $? = 1 ]
    "$slotscope" sweep outage --seeds 1..1000 --vary T=1s,5s,15s -o "$folder/outages"
    "$slotscope" odds "$folder/freeze.lua" --when 'failovers = 0' --runs 50 -o "$folder/odds"

    program=$(cd "$out" && pwd)/slotscope # these pictures show the path of their folder
    for name in drill outages odds; do (cd "$folder" && "$program" render $name --size 1280x720 -o $name.png); done
    "$out/slotscope-view" --exam "$folder/exam.txt" --render -o "$folder/exam.png"
    cp lua/templates/crash.lua "$folder/my.lua"
    sed -n '/^-- shop.lua/,/^expect/p' docs/tutorial.md >"$folder/shop.lua"
    "$slotscope" render "$folder/my.lua" --at 9.5 --size 1280x720 -o "$folder/tutorial-crash.png"
    "$slotscope" render "$folder/my.lua" --beat end --size 1280x720 -o "$folder/tutorial-end.png"
    "$slotscope" render "$folder/shop.lua" --set outage=10s --at 3.5 --size 1280x720 -o "$folder/tutorial-partition.png"
    "$slotscope" render add-shards --beat 41s --size 1280x720 -o "$folder/reshard.png"
    "$slotscope" render upgrade --at 30.6 --size 1280x720 -o "$folder/upgrade.png"
    "$slotscope" fork 9 --at 15s --until 28s --do 'c.n2:kill()' -o "$folder/futures.png"
    "$slotscope" plot "$folder/careful.lua" "$folder/careless.lua" --title "Two ways to restart six nodes" --size 1280x720 -o "$folder/plot.png"

    for each in 01:7 02:12 03:8 04:3 05:3 06:8 07:3 08:8 09:10 10:6 11:8 12:10 13:9 14:11 22:6 15:14 16:12 17:7 18:17 19:11 20:10 23:6 21:11 24:12; do # lesson:beat
        "$slotscope" render "$lessons/${each%:*}"-*.lua --beat "${each#*:}" --size 1280x720 -o "$folder/lesson-${each%:*}.png"
        publish "lesson-${each%:*}" 1280
    done
    for each in big-key:3 closed-bus-port:4 forgotten-node:10 full-memory:3 lost-on-healing:7 missing-slot:7 new-addresses:5 \
        ten-seconds:3 two-in-one-zone:5; do
        "$slotscope" render "${each%:*}" --beat "${each#*:}" --size 1280x720 -o "$folder/incident-${each%:*}.png"
        publish "incident-${each%:*}" 1280
    done
    for name in exam futures; do publish $name 1920; done
    for name in outages drill odds upgrade reshard plot tutorial-crash tutorial-end tutorial-partition; do publish $name 1280; done
}
# Writes a film with fewer frames and colours than an export, so that it loads quickly.
film() { # NAME SCENARIO OPTION...
    name=$1
    shift
    "$out/slotscope" render "$@" --size 960x540 -o "$folder/$name.gif"
    ffmpeg -v error -y -i "$folder/$name.gif" \
        -vf 'fps=10,split[a][b];[a]palettegen=48[p];[b][p]paletteuse=dither=none:diff_mode=rectangle' "docs/pictures/$name.gif"
}
readme() {
    cat >"$folder/grow.lua" <<'END'
title "From three to four primaries"
profile "redis-8.12"
local c = cluster { primaries = 3, replicas = 1, node_timeout = "5s", keys = 30000, formed = true }
c:client { name = "shop", rate = 100, keys = "key:{1..30000}" }
wait "2s"
c:scale { primaries = 4, replicas = 1, atomic = false }
wait "3s"
END
    film failover crash --from 4 --until 13.6
    film reshard "$folder/grow.lua" --beat 4..10
}
case ${3:-} in manual | readme)
    "$3"
    exit
    ;;
esac

shot birth $lessons/05-birth-of-a-cluster.lua 0.4,3,18,30,45 --select n1
shot rumour $lessons/06-the-mesh-and-the-rumour.lua 3.2,4.5,45,60,end --tab agreement
voted=$(after $lessons/09-anatomy-of-a-failover.lua '"ELECTION_STARTED"' 2000)
shot failover $lessons/09-anatomy-of-a-failover.lua "13,18.5,$asked,$voted,23,end" --select n4
shot votes $lessons/10-who-may-vote.lua 9,17,27,37,end --select n4
shot split $lessons/11-split-brain.lua 12,17,19,30,end --tab agreement
shot healing $lessons/12-healing-epochs-factions.lua 20,30,65,140,end --tab agreement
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
# Two branches of lesson 9.
for size in 1920x1080 1280x720; do
    "$out/slotscope" fork $lessons/09-anatomy-of-a-failover.lua --at 15s --do 'c.n2:kill()' -o "$folder/futures-$size.png" --size $size
done
