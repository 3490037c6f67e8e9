-- Redis 8.6: docs/reference/known-defects.md#lowered-epoch
title "The config epoch of a primary falls"

local c = cluster { primaries = 3, replicas = 1, node_timeout = "15s", formed = true }
local function epoch() return tonumber(c.n5:call "CLUSTER INFO":match "cluster_my_epoch:(%d+)") end
cut(c.n1, c.n5)
c.n5:failover { force = true }
expect(wait_until(function() return c.n1:primary() == c.n5 end, "15s"), "n5 replaces n1")
c.n2:call "CLUSTER BUMPEPOCH" -- as if n2, and then n5, had imported a slot
wait "200ms"
c.n5:call "CLUSTER BUMPEPOCH"
local before = epoch()
heal()
wait "10s"
report("epoch fell", epoch() < before and 1 or 0)

-- The repair
if not setting("repair", true) then return end
if epoch() < before then c.n5:call "CLUSTER BUMPEPOCH" end
wait "1s"
expect(epoch() >= before and c:check(), "the epoch is restored, and the nodes agree")
