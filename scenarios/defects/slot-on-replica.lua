-- Redis 8.6, in some seeds: docs/reference/known-defects.md#slot-on-replica
title "A node assigns slots to a replica"

local c = cluster { primaries = 3, replicas = 1, node_timeout = "30s", formed = true }
local promoted, observer = c.n5, c.n4
local function entry() return observer:nodes():match(promoted:id() .. " %S+@%S+ (%S+) %S+ (%d+)") end
promoted:freeze()
wait_until(function() return select(2, entry()) ~= "0" end, "20s") -- a PING awaits its reply
wait "100ms"
cut(promoted, observer)
promoted:thaw()
wait "1.8s" -- TCP now retransmits that PONG only after the failover
heal()
promoted:failover()
wait_until(function() return entry() == "master" end, "5s")
wait_until(function() return entry() == "slave" end, "3s")
cut(c.n1, observer)
c.n1:failover()
wait "1s"
heal()
wait "20s"
report("slot on replica", observer:owner(0) == promoted and promoted:primary() == c.n1 and 1 or 0)

-- The repair
if not setting("repair", true) then return end
local owner = promoted:primary() or promoted -- the second failover can time out
if observer:owner(0) ~= owner then observer:call "CLUSTER DELSLOTSRANGE 0 5460" end
expect(wait_until(function() return observer:owner(0) == owner end, "30s") and c:check(), "the nodes agree")
