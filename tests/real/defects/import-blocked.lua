-- Redis 7.0: tests/search/causes.txt
title "An importing node ignores the successor of its source"

local KEY = "{06S}order" -- in slot 0
local c = cluster { primaries = 3, replicas = 1, node_timeout = "3s", formed = true }
local promoted = c:replicas_of(c.n1)[1]
c.n1:call("SET", KEY, "paid")
c.n2:call "CONFIG SET min-replicas-to-write 9" -- MIGRATE fails
expect(not c:reshard { slots = 1, from = c.n1, to = c.n2 }, "the reshard fails")
c.n2:call "CONFIG SET min-replicas-to-write 0"
wait "1s"
promoted:failover()
expect(wait_until(function() return c.n1:primary() == promoted end, "10s"), "the replica replaces n1")
wait "8s"
report("import blocked", c.n2:owner(0) ~= promoted and 1 or 0)
report("target down", c.n2:state() == "fail" and 1 or 0)

-- The repair
for _, node in ipairs { c.n2, promoted } do node:setslot(0, "stable") end
expect(wait_until(function() return c.n2:owner(0) == promoted and c.n2:state() == "ok" end, "15s"), "n2 accepts the owner")
expect(promoted:call("GET", KEY) == "paid", "the key is served")
