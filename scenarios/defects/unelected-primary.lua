-- Redis 8.6: docs/reference/known-defects.md#unelected-primary
title "A replica becomes a primary without an election"

local c = cluster { primaries = 3, replicas = 2, node_timeout = "15s", formed = true }
local first, second = table.unpack(c:replicas_of(c.n1))
cut(c.n1, { first, second })
first:failover { force = true }
expect(wait_until(function() return c.n1:primary() == first and second:primary() == first end, "15s"), "a replica replaces n1")
second:failover { takeover = true }
expect(wait_until(function() return first:primary() == second end, "15s"), "the other replica replaces it")
heal()
wait "10s"
report("unelected", first:nodes():find "myself,master" and 1 or 0)

-- The repair. A primary with keys refuses CLUSTER REPLICATE, and a server that replicates refuses FLUSHALL.
if not setting("repair", true) then return end
local function has_key() return first:call "DBSIZE" == 1 end
second:call "SET bar 1"
expect(wait_until(has_key, "20s"), "it still replicates")
if not first:primary() then
  first:call "SAVE"
  first:kill()
  first:restart()
  expect(wait_until(function() return first:call "FLUSHALL" == "OK" end, "10s"), "the restart ends that")
  first:call("CLUSTER", "REPLICATE", second:id())
end
expect(wait_until(has_key, "20s") and first:primary() == second, "it is a replica with the key")
