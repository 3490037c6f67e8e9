-- Redis 8.6: tests/search/causes.txt
title "An importing node hears of two failovers in the wrong order"

local KEY = "{06S}order" -- in slot 0
local c = cluster { primaries = 3, replicas = 2, node_timeout = "20s", formed = true }
local first, second = table.unpack(c:replicas_of(c.n1))
c.n1:call("SET", KEY, "paid")
c.n2:call "CONFIG SET min-replicas-to-write 9" -- MIGRATE fails
expect(not c:reshard { slots = 1, from = c.n1, to = c.n2 }, "the reshard fails")
c.n2:call "CONFIG SET min-replicas-to-write 0"
wait "16s" -- the shard IDs of a new cluster spread with its heartbeats
cut(c.n1, { c.n2, first, second })
first:failover { force = true }
expect(wait_until(function() return c.n1:primary() == first and second:primary() == first end, "10s"), "the first replica replaces n1")
wait "11s" -- the voters learn whom the second replica follows
c.n1:kill()
second:failover { force = true }
expect(wait_until(function() return first:primary() == second end, "10s"), "the second replica replaces the first")
wait "4s"
heal()
c.n1:restart() -- it still names the first replica, which becomes an unelected primary
wait "10s"
report("import blocked", c.n2:owner(0) ~= second and 1 or 0)
report("target down", c.n2:state() == "fail" and 1 or 0)

-- The repair
c.n2:setslot(0, "node", second)
for _, node in ipairs { c.n2, second } do node:setslot(0, "stable") end
expect(wait_until(function() return c.n2:owner(0) == second and c.n2:state() == "ok" end, "15s"), "n2 accepts the owner")
expect(second:call("GET", KEY) == "paid", "the key is served")
