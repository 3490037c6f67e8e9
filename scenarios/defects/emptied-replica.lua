-- Redis 7.0: docs/reference/known-defects.md#emptied-replica
title "A demoted primary replicates without its keys"

local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", formed = true }
local successor = c:replicas_of(c.n1)[1]
for _, each in ipairs(c.nodes) do each:call "CONFIG SET repl-ping-replica-period 3600" end -- a ping could force a full synchronization
c.n1:call "SET bar 1"
wait "1s"
c.n2:setslot(0, "importing", c.n1)
cut(c.n1, { c.n3, c.n4, c.n5, c.n6 })
successor:failover { force = true }
wait "5s"
heal()

---@param primary Node
local function await_sync(primary)
  local took = wait_until(function() return c.n1:primary() == primary and c.n1:call("INFO replication"):find "link_status:up" end, "40s")
  expect(took, "n1 replicates %s", primary)
end
await_sync(successor)
report("emptied replica", successor:call "DBSIZE" - c.n1:call "DBSIZE")
c.n2:setslot(0, "stable")
wait "3s"

-- The repair
if not setting("repair", true) then return end
for _, primary in ipairs { c.n3, successor } do
  c.n1:call("CLUSTER", "REPLICATE", primary:id())
  await_sync(primary)
end
expect(c.n1:call "DBSIZE" == 1, "n1 has the key")
