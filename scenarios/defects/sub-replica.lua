-- Redis 8.6, in some seeds: docs/reference/known-defects.md#sub-replica
title "A replica keeps following a demoted primary"

local c = cluster { primaries = 3, replicas = 2, node_timeout = "2s", formed = true }
wait "1s"
local promoted, sibling = table.unpack(c:replicas_of(c.n1))
promoted:failover()
expect(wait_until(function() return c.n1:primary() == promoted end, "10s"), "the failover succeeds")
wait "10s"
report("sub-replica", sibling:primary() == c.n1 and 1 or 0)

-- The repair
if not setting("repair", true) then return end
if sibling:primary() == c.n1 then sibling:call("CLUSTER", "REPLICATE", promoted:id()) end
local connection = promoted:connect()
connection:call "SET bar 1"
expect(connection:call "WAIT 2 20000" == 2, "both replicas confirm a write")
