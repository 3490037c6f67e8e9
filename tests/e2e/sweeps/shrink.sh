#!/bin/sh
# `slotscope shrink`: a long run that fails, and the smallest scenario that still does.
#   tests/e2e/sweeps/shrink.sh BUILD
set -u
suite=shrink
. tests/e2e/wants.sh

cat >told.lua <<'END'
profile { rules = { ["fail-message"] = false } }
-- a comment
local shop = cluster { primaries = 4, replicas = 1, node_timeout = "2s" }
shop:create()
wait "10s"
invariant "failure is told"
shop:client { rate = 20 }
nemesis { kinds = { "kill", "cut" }, every = "3s", heal = "8s" }
wait "30s"
END

runs=150
[ -z "${THOROUGH:-}" ] || runs=2000

# The result fails as it says, and holds with the rule.
wants 0 shrink told.lua --seed 2 --jobs 2 -o small.lua
holds "the failure is not named" grep -q 'found for: invariant "failure is told"' out
holds "the good run is not named" grep -q '^With the standard rules it passes. First difference' out
holds "no word about the size" grep -Eq '^It has 1 fault, [1-6] nodes, 0 clients' out
seed=$(sed -n 's/^-- It fails at .* with: slotscope run small.lua --seed //p' small.lua)
wants 1 run small.lua --seed "$seed" --quiet
holds "a comment is left" test "$(grep -c 'a comment' small.lua)" = 0
grep -v '^profile' small.lua >good.lua
wants 0 run good.lua --seed "$seed" --quiet

# The number of processes does not change it.
wants 0 shrink told.lua --seed 2 --jobs 2 --runs $runs -o two.lua
wants 0 shrink told.lua --seed 2 --jobs 1 --runs $runs -o one.lua
sed 's/one.lua/two.lua/' one.lua >same.lua
holds "with one process it is another scenario" cmp two.lua same.lua

# A condition, and an expect of the script.
cat >lost.lua <<'END'
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", formed = true }
local limit = "8s"
c:client { rate = 50 }
wait "2s"
c.n2:freeze()
wait "1s"
c.n1:kill()
local took = wait_until(function() return c:owner(0) and c:owner(0) ~= c.n1 end, limit)
expect(took, "somebody owns slot 0 after %s", limit)
c.n2:thaw()
wait "10s"
END
wants 0 shrink lost.lua --jobs 2 --runs $((runs * 2))
holds "the expect is gone" grep -q '^expect(took' out
holds "a fault is gone" test "$(grep -Ec 'kill\(\)|freeze\(\)' out)" = 2
holds "the good run is not named" grep -q '^-- Without one of its faults it passes. First difference' out
holds "the client is still there" test "$(grep -c 'client' out)" = 1 # in the comment
wants 0 shrink lost.lua --jobs 2 --runs $runs --when 'failovers > 0'
holds "a condition is called a failure" grep -q '^-- It satisfies the condition with: ' out
holds "no fault is left" grep -Eq '(kill|freeze)\(\)' out

# A cause that is no fault stays too, and only a run shows that faults do not matter.
cat >paused.lua <<'END'
local c = cluster { primaries = 3, formed = true }
local shop = c:client { rate = 50 }
c.n2:slow(2)
c.n1:call("CLIENT", "PAUSE", setting("pause", "5000"))
wait "2s"
expect(shop.acked >= tonumber(setting("least", "90")), "the shop keeps writing")
END
wants 0 shrink paused.lua --jobs 2 --runs 64
holds "the pause is gone" grep -q '"PAUSE"' out
holds "the control is not named" grep -q '^-- Without one of its statements it passes' out
wants 0 shrink paused.lua --jobs 2 --runs 64 --set least=500
holds "the faults are not called irrelevant" grep -q '^-- The result is the same without any fault' out

# A recorded run knows the rules of the protocol by their names, and no other condition.
wants 1 run told.lua --seed 2 --trace told.trace --quiet
wants 0 shrink told.trace --jobs 2 --runs 300
holds "the rule is not asked for" grep -q '^invariant "failure is told"$' out
holds "the good run of a trace is not named" grep -q '^-- With the standard rules it passes' out
wants 1 run lost.lua --trace lost.trace --quiet
wants 2 shrink lost.trace
holds "no word about --when" grep -q 'a trace does not store the condition' err

echo 'local c = cluster { formed = true } wait "1s"' >fine.lua
wants 2 shrink fine.lua
holds "no word about --seed" grep -q 'passes every expectation and invariant' err
wants 2 shrink fine.lua --when 'lost >'
wants 2 shrink fine.lua --when 'failovers > 3'
wants 2 shrink fine.lua --when 'failovrs > 3'
holds "a misspelled measure is not recognised" grep -q '"failovers"' err

verdict "shrink"
