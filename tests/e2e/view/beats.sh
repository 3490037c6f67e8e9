#!/bin/sh
# The mechanical tests of tests/beats on every lesson and incident, and on every figure with 1, 6, 12 and 60 nodes.
# THOROUGH=1 gives each lesson five seeds.
#   tests/e2e/view/beats.sh BUILD
set -u
suite=beats
beats=$PWD/$1/beats
root=$PWD
seeds=1
[ -z "${THOROUGH:-}" ] || seeds=5
. tests/e2e/wants.sh

passes() {
    is_selected "${1#"$root"/}" || return 0
    checks=$((checks + 1))
    "$beats" "$@" --area all >out 2>&1 || fail "$(cat out)"
}

for lesson in "$root"/scenarios/lessons/*.lua; do passes "$lesson" --seeds "$seeds"; done
for incident in "$root"/scenarios/incidents/*.lua; do passes "$incident"; done
passes "$root/scenarios/examples/library.lua"
for name in gossip elections; do passes "$root/tests/viz/scenarios/$name.lua"; done
for script in partition growth branches timings; do passes "$root/tests/beats/$script.lua"; done
for nodes in 1 6 12 60; do passes "$root/tests/beats/sizes.lua" --set nodes=$nodes; done
[ -z "${SCENARIO:-}" ] || verdict "beats"

# One call of reveal postpones all other answers of a scenario to its end.
holds "a lesson answers a question after its beat" test -z "$(grep -l "Back to the question" "$root"/tests/scenarios/golden/*.txt)"

lab=$root/scenarios/labs/25-create-and-use.lua
"$beats" "$lab" --pictures lab >out || fail "a lab gets the checks of a lesson: $(cat out)"
holds "build/beats does not draw a lab" test -s lab-01.png

# The checks themselves can fail.
cat >flawed.lua <<'END'
local c = cluster { primaries = 3, formed = true }
figure { "cluster", c.n1 }
beat "*n2* has `cart:zoe`, and sends a PONG."
beat(("A sentence that is too long. "):rep(8))
predict { "Which?", choices = { "This", "That" }, answer = 1 }
END
"$beats" flawed.lua >out
for finding in 'marks n2, which is not drawn' 'marks cart:zoe' 'message PONG' 'beat 2: the text is too long' 'choice 2 has no reason'; do
    holds "build/beats does not report: $finding" grep -q "$finding" out
done

cat >01-one-box-many-boxes.lua <<'END'
cluster { primaries = 3, formed = true }
beat "A quorum of nodes."
beat "Each is a **node**."
END
"$beats" 01-one-box-many-boxes.lua >out
for finding in 'beat 1: "quorum" is used before lesson 9' 'beat 1: "node" is used before' 'no beat introduces the term "server"'; do
    holds "build/beats does not report: $finding" grep -q "$finding" out
done

mkdir lessons
cat >lessons/dense.lua <<'END'
figure { "cluster", cluster { primaries = 30, formed = true } }
beat "So many nodes are drawn in bands."
END
"$beats" lessons/dense.lua --area all >out
for area in narrow portrait; do
    holds "build/beats accepts small text in a $area area" grep -q "$area, .*too small" out
done

# The command line.
wants 0 run 9 --level 0 --story
wants 0 render "$root/scenarios/examples/library.lua" --beat all --size 640x360 -o all.png
holds "--beat all does not number its pictures" test -s all-1.png -a -s all-6.png -a ! -e all-7.png
wants 0 render "$root/scenarios/examples/library.lua" --beat 6 --size 640x360 -o one.png
holds "--beat 6 differs from the sixth of --beat all" cmp one.png all-6.png
wants 0 render "$root/scenarios/examples/library.lua" --beat end --size 640x360 -o end.png
holds "--beat end does not draw the end card" grep -q 'end card' out
wants 2 render "$root/scenarios/examples/library.lua" --beat 7 --size 640x360 -o seven.png
holds "the number of beats is not named" grep -q 'has 6 beats' err
wants 0 render crash --beat end --size 640x360 -o last.png
wants 2 render crash --beat 99 --size 640x360 -o beyond.png
holds "the beats of a walkthrough are not counted" grep -q 'has [0-9]* beats' err
wants 0 render crash --beat 7s --size 640x360 -o time.png
holds "--beat 7s does not draw that time" grep -q 't = 7.000 s' out
for wrong in "--beat 0" "--beat x" "--beat 7s" "--beat 1 --at 2" "--beat 1 --select n1"; do
    # shellcheck disable=SC2086 # several arguments
    wants 2 render 13 $wrong -o no.png
done
holds "a refused call has written a picture" test ! -e no.png
verdict "beats"
