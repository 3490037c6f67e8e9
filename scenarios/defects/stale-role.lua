-- Redis 7.0 and 8.6, in some seeds: docs/reference/known-defects.md#stale-role
title "A replica returns to its demoted primary"

local c = cluster { primaries = 3, replicas = 2, node_timeout = "30s", formed = true }
local promoted, observer = table.unpack(c:replicas_of(c.n1))
local function entry() return observer:nodes():match(promoted:id() .. " %S+@%S+ (%S+) %S+ (%d+)") end
promoted:freeze()
wait_until(function() return select(2, entry()) ~= "0" end, "20s") -- a PING awaits its reply
wait "100ms"
cut(promoted, observer)
promoted:thaw()
wait "1.8s" -- TCP now retransmits that PONG only after the failover
heal()
cut(c.n1, observer)
promoted:failover()
wait_until(function() return entry() == "master" end, "5s")
wait_until(function() return entry() == "slave" end, "3s")
local has_followed = observer:primary() == promoted
c:replicas_of(c.n2)[1]:failover() -- any new claim makes the observer check its primary's role
wait "1s"
heal()
wait "20s"
report("sub-replica", has_followed and observer:primary() == c.n1 and c.n1:primary() == promoted and 1 or 0)

-- The repair
if not setting("repair", true) then return end
if observer:primary() == c.n1 then observer:call("CLUSTER", "REPLICATE", promoted:id()) end
local connection = promoted:connect()
connection:call "SET bar 1"
expect(connection:call "WAIT 2 20000" == 2, "both replicas confirm a write")
