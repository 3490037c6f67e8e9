#!/bin/sh
# An operation that fails without an injected fault makes the run fail, unless the script reads its result.
#   tests/e2e/cli/unread_operations.sh BUILD
set -u
suite=unread_operations
. tests/e2e/wants.sh

# scenario STATUS LINE: LINE becomes line 3 of a scenario in which a reshard with the options `full` fails.
scenario() {
    cat >case.lua <<END
local c = cluster { primaries = 3, replicas = 1, keys = 3000, formed = true } c.n2:call "CONFIG SET maxmemory 1mb"
local full, behind = { slots = 50, to = c.n2 }, { slots = 50, to = c.n2, background = true }
$2
wait "1s" say "the script continues"
END
    "$program" run case.lua >out 2>err
    holds "the status is not $1 for: $2" test $? = "$1"
    holds "the script stops at: $2" grep -q 'the script continues' out
}

scenario 1 'c:reshard(full)'
tr -s ' \n' ' ' <out >flat
holds "the expectation lacks the reason" grep -q 'reshard has failed.*: n2 replied "OOM ' flat
holds "no warning names the line" grep -q 'case.lua:3: warning: reshard failed' err
wants 1 sweep case.lua --seeds 1..2 --jobs 1
holds "sweep does not count the runs as failed" grep -q '^2 runs, 0 passed' out

scenario 1 'c:reshard(behind)'
scenario 1 'c:reshard { slots = 1, to = c.n3 } c:reshard(full)'
scenario 1 'spawn(function() c:move_slot(0, c.n5) end)'
scenario 1 'c:rolling_restart { conf = "no such directive" }'
scenario 1 'c:rolling_restart() c.n2:call "CONFIG SET maxmemory 1mb" c:reshard { slots = 1, to = c.n1, from = c.n1 }'
scenario 1 'c:reshard(full) c.n4:kill()'
scenario 1 'c:reshard(full) c:reshard(behind) c:operation():wait()'
scenario 1 'local first = c:move_slot(0, c.n5, { background = true }) first:wait() first:again()'
scenario 1 'local function f() c:reshard(full) end local ignored = f()'

scenario 0 'local done = c:reshard(full)'
scenario 0 'if c:reshard(full) then say "done" end'
scenario 0 'assert(not c:reshard(full))'
scenario 0 'print(c:reshard(full))'
scenario 0 'pcall(c.reshard, c, full)'
scenario 0 'local function f() return c:reshard(full) end f()'
scenario 0 'local handle = c:reshard(behind)'
scenario 0 'c:reshard(behind):wait()'
scenario 0 'c:reshard(behind) wait "5s" c:operation():wait()'
scenario 0 'c:reshard { slots = 50, to = c.n2, dies_after = 1000 }' # as `run --lua` writes an operation that has failed
scenario 0 'c:reshard { slots = 50, to = c.n3, dies_after = 30 }'
scenario 0 'c:reshard { slots = 50, to = c.n3, pace = "1s", background = true } wait "2s" c:operation():kill()'
scenario 0 'c.n4:kill() c:reshard(full)'
scenario 0 'link(c.n4, c.n5, { latency = "1ms" }) c:reshard(full)'
scenario 0 'c.n1:setslot(0, "migrating", c.n3) c:check()'
scenario 0 'terminal("redis-cli --cluster reshard 10.0.0.1:6379 --cluster-from all --cluster-slots 50 --cluster-yes --cluster-to " .. c.n2:id())'
scenario 0 'replay { actions = { { "1ms", function() spawn(function() c:reshard(full) end) end } } }'

# The summary counts a stopped operation as failed until another one has done all that it has left.
stopped='local op = c:scale { primaries = 4, pace = "1ms", background = true } wait_until(function() return c.n1:slots() < 5400 end) op:kill() c:fix()'
scenario 0 "$stopped"
holds "the summary lacks the stopped scale-out" grep -q 'scale failed' out
scenario 0 "$stopped c:rebalance { use_empty = true, threshold = 0.001 }"
holds "the summary has a scale-out that was completed" test "$(grep -c 'scale failed' out)" = 0
scenario 0 'c.n2:call "CONFIG SET maxmemory 0" local op = c:scale { primaries = 2, background = true } wait "1s"
  op:kill() c:fix() c:rebalance { weights = { [c.n3] = 0 } }'
holds "the summary lacks a scale-in that has not removed its nodes" grep -q 'scale failed' out

verdict "unread operations"
