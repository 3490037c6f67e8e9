# What a run tells: the story, or the log of events, too. Sourced by cli.sh, whose words it uses.
# shellcheck shell=sh disable=SC2154,SC2034

# on_a_terminal ARGUMENTS...: the text as a terminal gets it, without colours
on_a_terminal() {
    checks=$((checks + 1))
    on_terminal "NO_COLOR=1 $program $*" </dev/null 2>&1 | tr -d '\r' >"$work/out"
}
group "the story, with and without the log of events"
wants 0 run "$story"
prints "n1 (primary of 5461 slots) is killed" "$work/out"
cp "$work/out" "$work/log"
wants 0 run "$story" --log
cmp -s "$work/out" "$work/log" || fail "--log changes what a file gets"
wants 0 run "$story" --story
grep -qE "learns? that [0-9]+ slots|receives? CLUSTER" "$work/out" && fail "--story tells what the nodes do: $(cat "$work/out")"
prints "The old primary comes back" "$work/out"
prints "passed: the old primary is a replica now" "$work/out"
prints "report  unserved" "$work/out"
prints " s  Primary n1 crashes" "$work/out"
prints "To see what would have helped: slotscope explain " "$work/out"
grep -q "Primary n1 crashes\|main cause" "$work/log" && fail "piped output has episodes"
sed -E '/^The(re was an)? outage/,/^To see what/d' "$work/out" | grep -vE '^ *[0-9]+\.[0-9] s  |^ {9}[^ ]' >"$work/rest"
while IFS= read -r line; do grep -qxF -- "$line" "$work/log" || fail "--story says more than the episodes and a run: $line"; done <"$work/rest"
echo 'local c = cluster { replicas = 1, formed = true } wait "2s" c.n5:failover() wait "2s" c.n1:failover() wait "2s"' >"$work/back.lua"
wants 0 run "$work/back.lua" --story
prints "n5 hands its slots over to n1" "$work/out"
grep -q "would have helped" "$work/out" && fail "a run without harm refers to explain"
echo 'local c = cluster { replicas = 1, formed = true } c:client {} wait "1s" cut(c.n1, c.n5) wait "3s" c.n1:kill() wait "2s"' >"$work/counts.lua"
wants 0 run "$work/counts.lua" --story
tr -s '\n ' ' ' <"$work/out" >"$work/joined"
prints "n1 has acknowledged writes that its replicas lack." "$work/joined"
grep -qE "The outage has not ended .* [0-9]+ acknowledged writes are at risk" "$work/joined" || fail "the verdict lacks the writes at risk"
refused "cannot be combined" run "$story" --story --log
if available script "output on a terminal"; then
    on_a_terminal run "$story"
    grep -q "learn that 5461 slots belong" "$work/out" && fail "a terminal gets the log of events"
    prints "Primary n1 crashes" "$work/out"
    prints "--log also prints the events of the nodes" "$work/out"
    on_a_terminal run "$story" --log
    prints "learn that 5461 slots belong" "$work/out"
fi

group "a lesson is prose, and asks on a terminal"
cat >"$work/lesson.lua" <<'LUA'
beat "A **term**."
for _ = 1, 4 do predict { "Which?", choices = { "a", "b" }, answer = 2, why = { "Not a.", "It is b." } } end
expect(true)
LUA
wants 0 run "$work/lesson.lua" --story
prints "A term." "$work/out"
grep -qE "passed|Your prediction" "$work/out" && fail "the prose of a lesson has more than its text: $(cat "$work/out")"
if available script "output on a terminal"; then
    printf '7\n1\n 2\n\n' | on_terminal "NO_COLOR=1 $program run $work/lesson.lua" >"$work/out" 2>&1 ||
        fail "a lesson does not go on at the end of the input"
    prints "That is not the number of a choice." "$work/out"
    prints "Not quite. Not a." "$work/out"
    prints "Correct. It is b." "$work/out"
    [ "$(grep -c "Answer: 2. b" "$work/out")" = 3 ] || fail "a skipped question has no answer: $(cat "$work/out")"
fi

group "a redis.conf that is refused is told with its cause"
cat >"$work/refused.lua" <<'LUA'
local a = node { name = "a" }
a:kill()
a:write_conf "cluster-enabled yes # on"
a:restart()
wait "1s"
LUA
for way in --log --story; do
    wants 0 run "$work/refused.lua" $way
    prints ">>> 'cluster-enabled yes # on'" "$work/out"
    prints "wrong number of arguments" "$work/out"
done

group "a report to lay beside the own cluster"
cat >"$work/report.lua" <<'LUA'
local c = cluster { primaries = 3, replicas = 1 }
c:create()
wait "20s"
c.n1:cli "CLUSTER INFO"
c.n1:cli "CLUSTER NODES"
c.n3:cli [[SET foo "a *b* \\c"
GET foo]]
LUA
for way in --log --story; do
    wants 0 run "$work/report.lua" $way
    tr -d '\r' <"$work/out" | grep -qx 'cluster_state:ok' || fail "CLUSTER INFO is not what redis-cli prints"
    [ "$(grep -cE '^[0-9a-f]{40} [^ ]+ (myself,)?(master|slave) .* connected( [0-9-]+)?$' "$work/out")" = 6 ] ||
        fail "the lines of CLUSTER NODES are not whole: $(grep -A 12 "CLUSTER NODES" "$work/out")"
    prints '"a *b* \\c"' "$work/out"
done

group "a story is the same with and without a stored trace, across keyframes"
cat >"$work/outage.lua" <<'LUA'
local c = cluster { primaries = 3, node_timeout = "5s", formed = true }
c:client { name = "shop", rate = 500 }
wait "30s"
c.n1:kill()
wait "30s"
report("down", "n1")
c.n1:restart()
wait "30s"
LUA
wants 0 run "$work/outage.lua" --story
sed '/^To see what/d; /--- summary/,$d' "$work/out" >"$work/streamed"
prints "is served again" "$work/streamed"
wants 0 run "$work/outage.lua" --story --trace "$work/told.trace"
wants 0 run "$work/outage.lua" --quiet --trace "$work/quiet.trace"
cmp -s "$work/told.trace" "$work/quiet.trace" || fail "--story changes the trace"
wants 0 run "$work/quiet.trace" --story
sed '/--- summary/,$d' "$work/out" | diff - "$work/streamed" || fail "the stored trace has another story"

group "a late reply does not move a loss to the end of the outage"
cat >"$work/late.lua" <<'LUA'
local c = cluster { replicas = 1, zones = { "east", "west", "north" }, node_timeout = "5s", formed = true }
c:client { name = "shop", zone = "east", policy = "jedis", rate = 100, keys = "o:{1..100000}", in_order = true }
c:client { name = "till", zone = "west", policy = "lettuce", rate = 100, keys = "b:{1..100000}", in_order = true }
wait "5s" isolate "east" wait "15s" heal() wait "20s"
LUA
wants 0 run "$work/late.lua" --story
tr -s '\n ' ' ' <"$work/out" >"$work/joined"
grep -qE "[0-9]+ writes that .* acknowledged are lost.* till is served again" "$work/joined" || fail "the loss comes after the outage"
grep -qE "1 acknowledged write is lost, and till is served again" "$work/joined" || fail "the late write has no sentence"

group "CROSSSLOT is named only for a library that does not split a request"
for policy in jedis lettuce; do
    echo "local c = cluster { replicas = 1, node_timeout = '1s', formed = true }
          c:client { policy = '$policy', mix = { get = 1, mget = 1 } } wait '1s' c.n1:kill() wait '9s'" >"$work/mget.lua"
    wants 0 run "$work/mget.lua" --story
    tr -s '\n ' ' ' <"$work/out" >"$work/$policy"
done
prints "fail with CROSSSLOT, because their keys have no hash tag" "$work/jedis"
prints "The main cause was the crash of n1" "$work/jedis"
! grep -q CROSSSLOT "$work/lettuce" || fail "Lettuce splits an MGET by slot"

group "explain and the story agree about a partial failover"
cat >"$work/partial.lua" <<'LUA'
local c = cluster { replicas = 1, node_timeout = "2s", keys = 20000 }
wait "1s"
c:reshard { slots = 200, from = c.n1, to = c.n3, background = true }
wait "150ms" cut(c.n3, c.n4) wait "1s" c.n3:power_off() heal()
wait "8s" c.n3:restart() wait "8s"
LUA
wants 0 run "$work/partial.lua" --story
tr -s '\n ' ' ' <"$work/out" >"$work/joined"
prints "clients do not see 100 keys" "$work/joined"
wants 1 explain "$work/partial.lua"
prints "is not healthy" "$work/out"
prints "Cause: stranded-keys (n4)" "$work/out"
wants 0 explain "$work/partial.lua" --at 500ms
