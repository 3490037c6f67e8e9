-- Redis 8.6; --set careful=true avoids it: docs/reference/known-defects.md#stale-claim
title "A restart takes back a migrated slot, without its keys"

local KEY = "{5L5}order" -- in slot 2, which moves last
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", formed = true }
expect(c.n1:call("SET", KEY, "paid"), "the key is stored")
wait "1s"
c.n1:kill()
expect(wait_until(function() return c.n5:role() == "primary" end, "30s"), "n5 replaces n1")
wait "2s"
expect(c:reshard { slots = 3, from = c.n5, to = c.n2 }, "slots leave the shard")
wait "2s"
expect(c:reshard { slots = 1, from = c.n3, to = c.n5 }, "n5 imports a slot, and takes the highest epoch")
wait "1s"
expect(c.n2:call "DBSIZE" == 1 and c.n6:call "DBSIZE" == 1, "the target and its replica have the key")
if setting("careful", false) then
  for _, primary in ipairs { c.n3, c.n5 } do primary:setslot(2, "node", c.n2) end
end
c.n1:restart()
wait "6s"
report("key lost", 1 - c.n2:call "DBSIZE")
