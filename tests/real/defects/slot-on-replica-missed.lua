-- Valkey 9.1: docs/reference/known-defects.md#slot-on-replica
title "A node that missed a migration assigns the slot to a replica"

local c = cluster { primaries = 3, replicas = 1, node_timeout = "3s", formed = true }
local promoted, observer = c:replicas_of(c.n1)[1], c:replicas_of(c.n2)[1]
observer:kill()
c.n3:setslot(0, "importing", c.n1)
c.n3:setslot(0, "node", c.n3)
wait "1s"
promoted:failover()
expect(wait_until(function() return c.n1:primary() == promoted end, "5s"), "the replica replaces n1")
wait "1s"
promoted:kill()
cut(observer, { c.n2, c.n3, c:replicas_of(c.n3)[1] }) -- it hears of the failover from n1 first
observer:restart()
wait "1s"
heal()
expect(wait_until(function() return observer:owner(1) == c.n1 end, "30s"), "n1 takes over again")
cut(promoted, observer)
promoted:restart()
wait "2s"
heal()
wait "20s"
report("slot on replica", observer:owner(0) == promoted and promoted:primary() == c.n1 and 1 or 0)

-- The repair
if observer:owner(0) ~= c.n3 then c.n3:call "CLUSTER BUMPEPOCH" end
wait "1s"
expect(wait_until(function() return observer:owner(0) == c.n3 end, "1min") and c:check(), "the nodes agree")
