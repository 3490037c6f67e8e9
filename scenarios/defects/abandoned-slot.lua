-- All versions: docs/reference/known-defects.md#abandoned-slot
title "Source and target each give a slot to the other"

local c = cluster { primaries = 3, replicas = 0, node_timeout = "30s", formed = true }
c.n3:call "CLUSTER BUMPEPOCH"
wait "3s"
c.n1:call "SET {06S}order paid" -- in slot 0
c.n3:setslot(0, "importing", c.n1)
c.n1:setslot(0, "migrating", c.n3)
expect(c.n1:migrate(c.n3, "{06S}order") == "OK", "the key moves")
cut(c.n3, { c.n1, c.n2 })
c.n1:setslot(6000, "importing", c.n2) -- another migration gives the source a higher epoch, which it broadcasts
c.n1:setslot(6000, "node", c.n1)
wait "500ms"
for _, node in ipairs { c.n3, c.n1, c.n2 } do node:setslot(0, "node", c.n3) end
heal()
wait "8s"
report("slot abandoned", c.n1:owner(0) == c.n3 and c.n3:owner(0) == c.n1 and c.n3:call "DBSIZE" == 0 and 1 or 0)

-- The repair
if not setting("repair", true) then return end
c.n3:setslot(0, "importing", c.n1)
c.n3:setslot(0, "node", c.n3)
expect(wait_until(function() return c:check() end, "20s"), "all slots are covered")
