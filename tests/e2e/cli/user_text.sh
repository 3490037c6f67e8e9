#!/bin/sh
# A user's text stays text in everything that a command writes, and a user's files stay as they are.
#   tests/e2e/cli/user_text.sh BUILD
set -u
suite="user text"
traces=$PWD/tests/traces
. tests/e2e/wants.sh

# shellcheck disable=SC2317 # called by the printed commands
slotscope() { "$program" "$@"; }
# repeats STATUS FILE: runs the first `slotscope run` command that the file contains
repeats() {
    checks=$((checks + 1))
    line=$(grep -o 'slotscope run .*' "$2" | head -n 1)
    (eval "$line") >again 2>&1
    status=$?
    [ "$status" = "$1" ] || fail "$line: status $status, not $1: $(tail -n 1 again)"
}
# shellcheck disable=SC2317 # called by holds
lacks() { ! grep -q "$@"; }

# --- sweeps ---
cat >"my sweep.lua" <<'END'
local where = setting("where", "")
report("seconds without an owner of slot 0", seed)
report("formula", "=1+1")
report("bytes", "a\xff\0b")
report("large", 9007199254740993)
report("exact", 9007199254740991)
expect(false, "\27[2J%s", where)
wait "1s"
error "only without --until"
END
wants 1 sweep "my sweep.lua" --seeds 1..2 --until 500ms --set "where=it's \$(a zone)" -o results
holds "the table cuts a name" grep -q '^seconds without an owner of slot 0  ' out
holds "an escape sequence reaches the terminal" lacks "$(printf '\033')" out
repeats 1 out
holds "the setting is another one" grep -qF "it's \$(a zone)" again
holds "results.csv has a formula" grep -q ",\"'=1+1\"," results/results.csv
holds "results.csv rounds integers" grep -q ',9007199254740993,9007199254740991,' results/results.csv
holds "results.jsonl loses bytes" grep -qF '"bytes":"a\uefff\u0000b"' results/results.jsonl
binary=$(printf 'where=a\377,b')
wants 1 sweep "my sweep.lua" --seeds 1..1 --vary "$binary" -o binary
wants 1 sweep "my sweep.lua" --seeds 1..1 --vary "$binary" -o binary --resume
holds "a setting that is not UTF-8 loses its runs" test "$(wc -l <binary/results.jsonl)" -eq 2
wants 1 sweep "my sweep.lua" --seeds 1..4 --shard 1/2 -o half
wants 1 merge half -o merged
holds "merge does not report a missing part" grep -q '2 of 4 runs are missing' err
repeats 2 out
wants 1 sweep "my sweep.lua" --seeds 1..2 --until 500ms --measure formla
holds "an unknown measure is not reported" grep -q 'no run has a measure named "formla"' err

# --- shrink and twin ---
cat >lines.lua <<'END'
local unused = setting("unused", "")
expect(setting("needed", "") ~= "a b", "first line\nerror 'second line'")
END
wants 0 shrink lines.lua --jobs 1 --set "needed=a b" --set unused=1 -o "small one.lua"
repeats 1 "small one.lua"
for shard in 1:or:0-5000 2:end:5001-10000 3:va:10001-16383; do
    number=${shard%%:*} zone=${shard#*:}
    printf '%040d 10.0.0.%d:6379@16379,redis-%s-1.example.org master - 0 0 %d connected %s\n' \
        "$number" "$number" "${zone%:*}" "$number" "${shard##*:}"
done >nodes.txt
wants 0 twin nodes.txt -o "my twin.lua"
repeats 0 out

# --- a file for another command ---
wants 2 sweep nodes.txt
holds "no remedy for a node list" grep -qF 'slotscope twin nodes.txt -o twin.lua' err
printf 'seed 7\ninfo n1\n' >exam.txt
wants 2 sweep exam.txt
holds "no remedy for an exam" grep -qF 'slotscope exam exam.txt' err
printf 'REDIS0010\377\0\0\0\0\0\0\0\0' >dump.rdb
wants 2 run dump.rdb
holds "no remedy for an RDB file" grep -qF -- '--rdb dump.rdb' err

# --- inputs are never outputs ---
printf 'node "cluster-enabled no"\nwait "1s"\n' >one.lua
cp "$traces/format-1-split-brain.trace" old.trace
mkdir kept
cp nodes.txt dump.rdb one.lua lines.lua old.trace kept
wants 2 twin nodes.txt -o nodes.txt
wants 2 page one.lua --player . -o one.lua
wants 2 page old.trace --player . -o old.trace
wants 2 shrink lines.lua --set "needed=a b" -o lines.lua
wants 2 run one.lua --rdb dump.rdb --trace dump.rdb
wants 2 serve one.lua --rdb dump.rdb --record dump.rdb
wants 2 run old.trace --json old.trace
for file in kept/*; do holds "${file#kept/} was overwritten" cmp "$file" "${file#kept/}"; done

# --- nor are the user's files in an output folder ---
for name in scenario.lua sweep.json results.jsonl results.csv; do
    mkdir "has-$name" && echo mine >"has-$name/$name"
    wants 2 sweep one.lua --seeds 1..1 -o "has-$name"
    holds "a refused sweep changes its folder" test "$(cat "has-$name"/*)" = mine
done
mkdir curve && echo mine >curve/run.trace
wants 2 odds one.lua --when 'failed > 0' --runs 10 -o curve
holds "odds overwrites run.trace" test "$(cat curve/*)" = mine
echo mine >one.html
wants 2 page one.lua --player .
holds "page overwrites a file under its default name" test "$(cat one.html)" = mine
rm one.html
wants 0 page one.lua --player .
wants 0 page one.lua --player .
mkdir used && cp one.lua used/scenario.lua && echo mine >used/notes.txt
wants 0 sweep used/scenario.lua --seeds 1..1 -o used

# --- a file is replaced only by a complete one ---
if available "$program-view" "user text in pictures"; then
    echo old >picture.png
    (ulimit -f 2 && "$program" render one.lua --at 1 --size 640x480 -o picture.png) >out 2>err
    holds "a picture that does not fit replaces the old one" test "$(cat picture.png)" = old
    holds "a picture that does not fit is not reported" grep -q 'picture.png cannot be written' err
    mkfifo pipe.png
    cat pipe.png >piped.png &
    wants 0 render one.lua --at 1 --size 640x480 -o pipe.png
    wait $!
    holds "a pipe gets no picture" grep -q IEND piped.png
fi
holds "a temporary file is left" test -z "$(find . -name '.slotscope*')"

# --- a closed terminal sends SIGHUP twice ---
rm -f out # earlier output would end the wait below
with_sighup='import os, signal, sys; signal.signal(signal.SIGHUP, signal.SIG_DFL); os.execv(sys.argv[1], sys.argv[1:])'
python3 -c "$with_sighup" "$program" serve one.lua --port "${PORT:-27130}" --record day.trace >out 2>err &
serving=$!
for _ in $(seq 100); do [ -s out ] && break; sleep 0.1; done
kill -HUP "$serving"
kill -HUP "$serving" 2>/dev/null
wait "$serving"
wants 0 check day.trace

# --- a trace that this version does not reproduce ---
wants 0 run old.trace --log
holds "an old trace is not narrated" grep -q 'won the election\|wins' out
holds "the divergence is not reported" grep -q 'this version does not reproduce the run' out
wants 0 run old.trace --json old.jsonl --measures old.json
holds "an old trace has no JSON lines" grep -q '"type":"ELECTION_WON"' old.jsonl
wants 0 run old.trace --lua
cp out old.lua
wants 0 run old.lua --seed 7 --json new.jsonl --quiet
holds "the scenario of an old trace has no failover" grep -q '"type":"ELECTION_WON"' new.jsonl
wants 0 fork old.trace --at 5s --reseed 2 --until 6s
holds "fork does not report the divergence" grep -q 'does not reproduce the run in old.trace' err

verdict "users' texts and files"
