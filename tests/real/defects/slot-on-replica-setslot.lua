-- Valkey 9.1: docs/reference/known-defects.md#slot-on-replica
title "A failed SETSLOT leaves a slot with a demoted primary"

local c = cluster { primaries = 3, replicas = 2, node_timeout = "15s", formed = true }
local promoted, observer = table.unpack(c:replicas_of(c.n2))
c.n2:setslot(0, "importing", c.n1)
cut(c.n2, promoted)
c.n2:call("CLUSTER", "SETSLOT", 0, "NODE", c.n2:id(), "TIMEOUT", 50) -- only the observer applies it
c.n2:kill()
promoted:failover { force = true }
expect(wait_until(function() return observer:owner(6000) == promoted end, "10s"), "the replica replaces n2")
heal()
cut(c.n2, observer)
c.n2:restart()
wait "2s"
heal()
wait "25s"
report("slot on replica", observer:owner(0) == c.n2 and c.n2:primary() == promoted and 1 or 0)

-- The repair
if observer:owner(0) ~= c.n1 then c.n1:call "CLUSTER BUMPEPOCH" end
promoted:setslot(0, "stable")
wait "1s"
expect(wait_until(function() return observer:owner(0) == c.n1 end, "1min") and c:check(), "the nodes agree")
