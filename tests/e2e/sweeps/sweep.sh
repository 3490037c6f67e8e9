#!/bin/sh
# `slotscope sweep`: stopped and gone on with, cut into parts and merged, with one process or several, the results are the same
# bytes; a run that crashes or never ends harms no other.
#   tests/e2e/sweeps/sweep.sh BUILD
# shellcheck disable=SC2016 # text for another shell
set -u
suite=sweep
. tests/e2e/wants.sh

cat >heal.lua <<'END'
local c = cluster { primaries = 3, replicas = 1, node_timeout = setting("T", "1s"), formed = true }
c.n1:kill()
local took = wait_until(function() return c:owner(0) end, "60s")
report("took", took)
expect(took < "2.5s" or seed % 7 > 0, "seed %d is slow", seed)
END

wants 1 sweep heal.lua --seeds 1..40 --vary T=1s,2s -o whole --jobs 2
holds "no number of runs" grep -q '^80 runs, 7[0-9] passed$' out
holds "no command for a failed run" grep -q '^    slotscope run heal.lua --seed [0-9]* --set T=2s$' out
holds "failed expectations look like requests" grep -qx 'failed (expectations)' out
holds "not 80 lines" test "$(wc -l <whole/results.jsonl)" -eq 80
holds "no table" grep -q '^T,seed,end,why,took,failover,' whole/results.csv

holds "a warning about a setting that is read" test -z "$(grep 'no such setting' err)"
wants 2 sweep heal.lua --seeds 1..2 --vary typo=1,2
holds "a misspelt setting is not named" grep -q 'typo: the scenario has no such setting' err
wants 2 fork heal.lua --at 1s --reseed 2 --set typo=1
holds "fork does not name a misspelt setting" grep -q 'typo: the scenario has no such setting' err

echo 'report("failed", 7)' >names.lua
wants 0 sweep names.lua --seeds 1..2
holds "a report looks like a metric" sh -c "tr -d '\n' <out | grep -q 'failed 7 (report), .*failed 0 (expectations)'"

# A frequent failure hides no other, even if that is never the first of its run.
echo 'expect(false, "slow by %d ms", seed) expect(seed ~= 9, "no write is lost")' >two.lua
wants 1 sweep two.lua --seeds 1..12
holds "no count of the frequent failure" grep -qx 'and 7 more (12 of 12 runs)' out
holds "the rare failure is hidden" test "$(sed -n '/^failed: no write is lost$/{n;p;}' out)" = "    slotscope run two.lua --seed 9"

wants 1 sweep heal.lua --seeds 1..40 --vary T=1s,2s -o alone --jobs 1
holds "one process gives other results" diff -r whole alone

for part in 1 2 3; do wants 1 sweep heal.lua --seeds 1..40 --vary T=1s,2s -o "part$part" --shard "$part/3"; done
wants 1 merge part1 part2 part3 -o merged
holds "parts give other results" diff -r whole merged

for pause in 0.05 0.1 0.2; do
    "$program" sweep heal.lua --seeds 1..40 --vary T=1s,2s -o stopped --resume >/dev/null 2>&1 &
    child=$!
    while [ ! -s stopped/sweep.json ] && kill -0 "$child" 2>/dev/null; do sleep 0.01; done
    sleep "$pause"
    kill -9 "$child" 2>/dev/null
    wait "$child" 2>/dev/null
done
printf '{"set":{"T":"1s"},"seed":"9' >>stopped/results.jsonl # half a line
touch "stopped/.slotscope.part.$child.killed" "stopped/.slotscope.part.$$.active"
wants 1 sweep heal.lua --seeds 1..40 --vary T=1s,2s -o stopped --resume
holds "the temporary file of a running process is deleted" rm "stopped/.slotscope.part.$$.active"
holds "a stopped sweep gives other results" diff -r whole stopped

wants 2 sweep heal.lua --seeds 1..40 --vary T=1s,2s -o whole
holds "no remedy for a folder in use" grep -q 'whole already contains a sweep; --resume continues it' err
wants 2 sweep heal.lua --seeds 1..41 --vary T=1s,2s -o whole --resume
holds "no remedy for another sweep" grep -q 'choose another folder' err
wants 2 merge part1 whole/nothing -o other
wants 2 sweep heal.lua --seeds 9..1
wants 2 sweep heal.lua --shard 3/2

# One seed never ends, one ends by a mistake; the others do not mind.
cat >trouble.lua <<'END'
if seed == 3 then while true do wait "10s" end end
if seed == 4 then error "broken" end
if seed == 5 then while true do wait "5us" end end
wait "1s"
END
wants 1 sweep trouble.lua --seeds 1..8 --timeout 2 -o trouble
holds "the mistake is not told" grep -q '"seed":"4","end":"mistake","why":"trouble.lua:2: broken"' trouble/results.jsonl
holds "the endless run is not told" grep -q '"seed":"3","end":"endless"' trouble/results.jsonl
holds "the slow run is not told" grep -q '"seed":"5","end":"endless","why":"no end within 2 s"' trouble/results.jsonl
holds "the others suffer" test "$(grep -c '"end":"held"' trouble/results.jsonl)" = 5

# A scenario reads the same measures under every command, although the commands choose different trace levels. The first run prints
# what it sees, and the others must see the same. With 13 shards, the cluster is so large that `run` also chooses level 1.
cat >measures.lua <<'END'
local c = cluster { primaries = setting("shards", 3), replicas = 1, node_timeout = "2s", formed = true }
local seen, lag_events = {}, 0
c:client { rate = 100 }
on("replica_behind", function() lag_events = lag_events + 1 end)
wait "1s"
local early = c:measures()
cut({ c.n1 }, c:replicas_of(c.n1))
c.n2:kill()
wait "1300ms"
local late = c:measures { last = "1s" }
for _, m in ipairs { late, late.nodes[1], early } do
  seen[#seen + 1] = #tostring(m)
  for name in pairs(m) do seen[#seen + 1] = #name end
  for _, name in ipairs { "bus_" .. "bytes", "lag" } do seen[#seen + 1] = name == "lag" and m[name].ns or m[name] end
end
assert(c:measures()["bus_bytes"] == bus_bytes())
if #c.nodes == 6 then seen[#seen + 1] = lag_events end
seen = "is" .. table.concat(seen, "_")
local wanted = setting("seen", "unknown")
if wanted == "unknown" then print(seen) else assert(seen == wanted, seen) end
heal()
wait "5s"
c.n2:restart()
wait "5s"
if setting("fails", 0) == 1 then expect(false, "the end is reached") end
END
for shards in 13 3; do
    wants 0 run measures.lua --set shards=$shards
    set -- --set shards=$shards --set "seen=$(grep -o 'is[0-9][0-9_]*' out)"
    wants 0 run measures.lua --level 1 "$@"
    wants 0 sweep measures.lua --seeds 1..1 "$@"
done
wants 0 shrink measures.lua --set fails=1 "$@"
holds "shrink does not reach the end of the scenario" grep -q 'the end is reached' out
wants 0 drill measures.lua --seeds 1..1 --faults nodes "$@"
wants 0 odds measures.lua --when "failed > 0" --runs 10 --set fails=1 "$@"

# A process that dies is replaced, and its run is named.
cat >spin.lua <<'END'
wait "1s"
if seed == 2 then while true do wait "5us" end end
END
ASAN_OPTIONS=handle_segv=0 "$program" sweep spin.lua --seeds 1..4 --jobs 1 -o crash >out 2>err &
sweep=$!
sleep 1
kill -SEGV "$(pgrep -P "$sweep")"
wait "$sweep"
holds "the crash is not told" grep -q '"seed":"2","end":"crashed","why":"signal 11"' crash/results.jsonl
holds "the others suffer from it" test "$(grep -c '"end":"held"' crash/results.jsonl)" = 3

# --- each column has its own heading, and a name that occurs once stays ---
cat >names.lua <<'END'
for _, name in ipairs { "end", "events", "events (report)", "lost", "rate", "slotscope_release" } do report(name, "my " .. name) end
setting("rate", 1) setting("held", 1)
END
wants 0 sweep names.lua --seeds 1 --vary rate=5 --vary held=7 -o names
holds "the headings are $(head -n 1 names/results.csv)" python3 -c '
import csv
headings, row = csv.reader(open("names/results.csv"))
table = dict(zip(headings, row))
assert len(table) == len(row) and headings[:5] == ["rate", "held (setting)", "seed", "end", "why"]
assert (table["rate"], table["end"], table["held"], table["lost"]) == ("5", "held", "0", "my lost") and table["events"].isdigit()
assert table["events (report)"] == "my events (report)" and table["events (report) (report)"] == "my events"
assert [table[name + " (report)"] for name in ("end", "rate", "slotscope_release")] == ["my end", "my rate", "my slotscope_release"]'

# --- harm is counted, even if no check fails ---
cat >harm.lua <<'END'
local c = cluster { primaries = 3, keys = 3000 }
if setting("full", false) then c.n2:call "CONFIG SET maxmemory 1" end
local moved = c:reshard { slots = 20, from = c.n1, to = c.n2 }
END
wants 0 sweep harm.lua --seeds 1..2 --vary full=false,true
holds "the failed operation is not counted" grep -q '^In 2 of 4 runs, an operation fails.*OOM' out
holds "the open slot is not counted" grep -q '^In 2 of 4 runs, a slot stays open' out

verdict "sweeps"
