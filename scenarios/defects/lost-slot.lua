-- Redis 7.0, in some seeds, or in all with --set staged=true: docs/reference/known-defects.md#lost-slot
title "A promoted replica loses a slot"

local KEY = "{5L5}order" -- in slot 2, which moves last
local c = cluster { primaries = 3, replicas = 1, node_timeout = "500ms", formed = true }
wait "1s"
expect(c.n1:call("SET", KEY, "paid"), "the key is stored")
expect(c:reshard { slots = 3, from = c.n1, to = c.n2 }, "the reshard succeeds")
if setting("staged", false) then -- n6 gets a heartbeat without the slot, as if an old one arrived late
  wait "1s"
  c.n2:call "CLUSTER DELSLOTS 2"
  wait "1s"
  expect(c.n2:call "CLUSTER ADDSLOTS 2", "n2 claims the slot again")
end
wait "2s"
c.n2:kill()
expect(wait_until(function() return c.n6:role() == "primary" end, "30s"), "n6 replaces n2")
wait "1s"
c.n2:restart()
wait "5s"
report("slot lost", c.n6:owner(2) and 0 or 1)

-- The repair
for slot = 0, 2 do
  if not c.n6:owner(slot) then
    c.n6:call("CLUSTER", "ADDSLOTS", slot)
    c.n2:call("CLUSTER", "DELSLOTS", slot)
  end
end
for _, node in ipairs(c.nodes) do
  expect(wait_until(function() return node:state() == "ok" end, "10s"), "%s is up", node)
end
report("key lost", 1 - c.n6:call "DBSIZE")
