#!/bin/sh
# Pages in a real browser, as users make them:
#   tests/e2e/web/browser.sh BUILD [FOLDER]      FOLDER gets pictures
# Lessons 9 and 13 are checked beat by beat; THOROUGH=1 checks the whole course, and LESSONS=17-zones that lesson.
set -eu
out=$(realpath "$1")
pictures=${2:-}
[ -z "$pictures" ] || pictures=$(mkdir -p "$pictures" && realpath "$pictures")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cat >"$work/failover.lua" <<'END'
-- A scenario without beats.
title "A failover"
local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = "5s" }
wait "120s"
c.n1:kill()
predict { "Which node takes over?", choices = { "Its replica", "No node" }, answer = 1 }
wait "20s"
END
"$out/slotscope" page "$work/failover.lua" -o "$work/lesson.html" >/dev/null
cat >"$work/partition.lua" <<'END'
title "A partition, and then a reshard"
local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = "5s", keys = 5000 }
local shop = c:client { name = "shop", rate = 20 }
wait "3s"
isolate { c.n1, shop }
wait "12s"
heal()
wait "15s"
c:reshard { slots = 1000, from = c.n2, to = c.n3 }
wait "2s"
END
"$out/slotscope" page "$work/partition.lua" -o "$work/partition.html" >/dev/null
# What a scenario says is text, wherever it stands.
cat >"$work/hostile.lua" <<'END'
title '</title></script><img src=x onerror="document.body.dataset.broken=1">'
say '</script><img src=x onerror="document.body.dataset.broken=1">'
local c = cluster { primaries = 3, formed = true }
wait "5s"
END
cat >"$work/beats.lua" <<'END'
title "Beats"
local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = "2s" }
beat "Three primaries share the **slots**."
  wait "100ms"
beat "*n1* crashes."
  c.n1:kill()
  wait "100ms"
predict { "Which node takes over?", choices = { "Its replica", "No node" }, answer = 1,
          why = { "It wins the election.", "The replica wins the election." } }
  wait "6s"
beat "The cluster serves all slots again."
  wait "1s"
takeaway { "A replica takes over.", "It needs a majority.", c.n1 }
END
cat >"$work/turns.lua" <<'END'
title "Turns"
local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = "2s" }
figure { "cluster", c }
beat "Three turns follow."
knob { "count", "Choose the largest number.", from = 1, to = 9, start = 1, solution = 9,
  run = function(count) return ("The slider is at %d."):format(count), count == 9 end }
knob { "key", "Type a key.", start = "a", solution = "aV k:1",
  run = function(key) return ("The field holds `%s`."):format(key), key == "aV k:1" end }
challenge { "crash", "Crash both.", solution = "ba",
  moves = { { "Crash n1", function() c.n1:kill() end }, { "Crash n2", function() c.n2:kill() end } },
  judge = function(moves) return ("The moves were %s."):format(moves), moves == "ba" end }
exercise { "three", question = "How many primaries has the cluster?", low = 3, high = 3, why = "<b>Three</b>." }
END
"$out/slotscope" page "$work/turns.lua" -o "$work/turns.html" >/dev/null
"$out/slotscope" page "$work/beats.lua" -o "$work/beats.html" >/dev/null
"$out/slotscope" page "$work/beats.lua" --beat 2 -o "$work/second.html" >/dev/null
"$out/slotscope" page "$work/beats.lua" --from 0.15 -o "$work/from.html" >/dev/null
"$out/slotscope" page "$work/hostile.lua" -o "$work/hostile.html" >/dev/null
"$out/slotscope" run "$work/failover.lua" --quiet --until 20s --trace "$work/run.trace" >/dev/null
"$out/slotscope" page "$work/run.trace" -o "$work/trace.html" >/dev/null
"$out/slotscope" page free-play -o "$work/free-play.html" >/dev/null
"$out/slotscope" page free-play --set primaries=5 -o "$work/five-shards.html" >/dev/null
for name in sweep drill during odds; do
    "$out/slotscope" page "tests/viz/folders/$name" --allow-secrets -o "$work/$name.html" >/dev/null
done
cp scenarios/examples/nodes.txt "$work"
lessons="09-anatomy-of-a-failover 13-a-slot-moves"
[ -z "${THOROUGH:-}" ] || lessons=$(basename -s .lua scenarios/lessons/*.lua scenarios/incidents/*.lua)
export LESSONS="${LESSONS:-$lessons}"
cd "$out/web/player"
node browser.mjs "$out" "$work" $pictures
