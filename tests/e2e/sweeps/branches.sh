#!/bin/sh
# `slotscope fork`: the same past, another future, and what differs.
#   tests/e2e/sweeps/branches.sh BUILD
set -u
suite=futures
. tests/e2e/wants.sh

cat >shop.lua <<'END'
local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = setting("T", "2s") }
c:client { rate = 50 }
wait "5s"
c.n1:kill()
report("took", wait_until(function() return c:owner(0) end, "60s"))
wait "5s"
END

wants 0 fork shop.lua --at 6s --do 'c.n2:kill()'
holds "the change is not named" grep -q '^branch 2  identical until 6.000 s, then c.n2:kill()$' out
holds "no first difference" grep -q '^First difference, in branch 2:  6.000 n2 is killed (kill -9)$' out
holds "without a majority somebody took over" grep -Eq '^failovers +1 +0$' out
holds "what is equal is not told" grep -q '^equal in both: ' out

# Nothing happens otherwise: no number may differ.
wants 0 fork shop.lua --at 6s --do 'say "hello"'
holds "a word has changed the run" grep -q '^The two branches are identical.$' out
holds "numbers differ all the same" test "$(grep -c 'branch 1 .*branch 2' out)" = 0

# In an idle cluster, another seed changes only the pings.
echo 'cluster { primaries = 3, replicas = 1, formed = true } wait "5s"' >idle.lua
wants 0 fork idle.lua --at 1s --reseed 3
holds "different pings are called identical" grep -q '^First difference' out

wants 0 fork shop.lua --at 3s --seed 4
holds "the seed alone is no change" grep -q 'then reseed(4)$' out
holds "the first future has another seed" grep -q '^branch 1  slotscope run shop.lua --seed 1$' out
wants 0 fork shop.lua --at 3s --seed 4 --set T=1s --rule election-jitter=off --do 'wait "1s" c.n3:freeze()'
tr -s ' \n' ' ' <out >line
holds "not all changes are named" grep -q 'profile { rules = { \["election-jitter"\] = false } } wait "1s" c.n3:freeze()' line

# Valkey 9 serves again sooner, since its best replica asks for votes at once. A client does not matter.
wants 0 fork shop.lua --at 3s --rule best-replica-at-once=on --rule light-publish=on --by-rule
sed '1,/^Effect of each rule/d' out >rules
holds "the rule that shortens the outage is not named" sh -c "sed -n '/^down /,/^[a-z]/p' rules | grep -q '^  best-replica-at-once '"
holds "a rule without effect is named" test "$(grep -c '^  light-publish' rules)" = 0
# The rules at the fork count, also if both futures end with the same ones.
{ cat shop.lua; echo 'profile "valkey-9.1"'; } >later.lua
wants 0 fork later.lua --at 3s --rule best-replica-at-once=on --by-rule
wants 2 fork shop.lua --at 3s --do 'c.n2:kill()' --by-rule
holds "no word about equal rules" grep -q 'both branches follow the same rules' err

# Both futures can be played again, and a recorded run can have another one.
wants 0 fork shop.lua --at 6s --do 'c.n2:kill()' --trace two
wants 0 run two-2.trace --quiet
wants 0 fork two-1.trace --at 6s --do 'c.n2:kill()'
holds "a recorded run goes another way" grep -Eq '^failovers +1 +0$' out

# Both as a picture, also of a recorded run, and the curve of odds.
wants 0 fork shop.lua --at 6s --do 'c.n2:kill()' -o two.png --size 1280x720
holds "there is no picture of two futures" test "$(head -c 4 two.png | tail -c 3)" = PNG
wants 0 fork two-1.trace --at 6s --rule rank-delay=off -o three.png --show 8s --theme light
holds "there is no picture of a recorded run" test -s three.png
wants 2 fork shop.lua --at 6s --do 'c.n22:kill()' -o four.png
holds "no hint beside the picture" grep -q 'did you mean "n2"' err
holds "a picture of a mistake" test ! -e four.png
wants 0 odds shop.lua --when 'took > 2' --runs 10 -o curve
wants 0 render curve -o curve.png
holds "there is no picture of the curve" test -s curve.png

wants 2 fork shop.lua --do 'c.n2:kill()'
holds "no word about the moment" grep -q -e '--at T is required' err
wants 2 fork shop.lua --at 5s
wants 2 fork shop.lua --at 9min --do 'c.n2:kill()'
holds "no end of the run" grep -q 'this run ends at' err
wants 2 fork shop.lua --at 5s --do 'c.n22:kill()'
holds "no hint" grep -q '^slotscope: --do: the cluster has no "n22"; did you mean "n2"?$' err
wants 2 fork shop.lua --at 5s --do 'wait "1s" c.n22:kill()'
holds "a late mistake is not told" grep -q '^slotscope: --do: the cluster has no "n22"' err
wants 0 fork 9 --at 9s --do 'c.n2:kill()'
holds "the stop is not explained" grep -q '^In branch 2 the scenario stops at .* it does not expect the change' out
wants 2 fork shop.lua --at 5s --rule rank-dela=off
holds "no hint for a rule" grep -q 'rank-delay' err
wants 2 fork shop.lua --at 5s --rule rank-delay=maybe

# --- odds: which of two replicas takes over is decided when the second one chooses its delay ---
cat >race.lua <<'END'
local c = cluster { primaries = 3, replicas = 2, formed = true, node_timeout = "1s" }
wait "1s"
c.n1:kill()
wait "5s"
report("winner", c:owner(0))
END
wants 0 odds race.lua --when 'winner = n5' --runs 40 --jobs 2 -o odds
holds "no moment" grep -Eq '^decisive .* n[56] schedules an election' out
grep -E '^ +[0-9.]+ s +[0-9]+%' out | tail -1 >last
holds "the curve does not end at 0 or 100 %" grep -Eq ' (0|100)%' last
wants 0 odds race.lua --when 'winner = n5' --runs 40 --jobs 1 -o alone
holds "one process finds something else" cmp odds/odds.json alone/odds.json
wants 2 odds race.lua --when 'winner = n5' -o odds
wants 2 odds race.lua --when 'winer = n5'
holds "no hint" grep -q 'did you mean "winner"' err
wants 2 odds race.lua
# With a report in the scenario, no branch ends at its first election.
sed '$d' race.lua >early.lua
for name in race early; do
    wants 0 odds $name.lua --when 'failover > 2.2s' --runs 10
    sed 1d out >$name.curve
done
holds "branches that end early find something else" cmp race.curve early.curve
holds "the condition never varies" grep -Eq ' [1-9]0%' early.curve

verdict "futures"
