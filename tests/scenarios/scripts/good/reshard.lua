-- Slots move as `redis-cli --cluster reshard` moves them (protocol.md §9.9), with a pause before the source is told. At no
-- moment do two nodes take a write for one key.
title "A reshard"

local c = cluster { primaries = tonumber(setting("primaries", "3")), replicas = 1, node_timeout = "5s",
                    link = { latency = "10ms" } }
c:create()
expect(wait_until(function() return c:converged() end, "300s"), "all agree")
local source, target = c:owner(1649), c.n2 -- user:1000 is in slot 1649
for i = 1, 5 do source:call("SET", "{user:1000}" .. i, "value " .. i) end
wait "1s"

step "Slot after slot"
for slot = 1647, 1650 do
  target:call("CLUSTER", "SETSLOT", slot, "IMPORTING", source:id())
  source:call("CLUSTER", "SETSLOT", slot, "MIGRATING", target:id())
  wait "300ms"
  for _, key in ipairs(source:call("CLUSTER", "GETKEYSINSLOT", slot, 10)) do
    source:call("MIGRATE", target.ip, target.port, key, 0, 5000)
  end
  wait "300ms"
  target:call("CLUSTER", "SETSLOT", slot, "NODE", target:id())
  if slot == 1649 then
    expect(select(2, source:call("SET", "{user:1000}1", "x")):find "^ASK 1649 ", "the source sends on")
  end
  wait "300ms" -- now the claim of the target has come, and the source says MOVED
  for _, each in ipairs { source, c.n3 } do each:call("CLUSTER", "SETSLOT", slot, "NODE", target:id()) end
  wait "300ms"
end
expect(wait_until(function() return c:converged() end, "60s"), "all agree again")
expect(c:owner(1649) == target and source:owner(1649) == target, "the target has the slot")
expect(target:call("CLUSTER", "COUNTKEYSINSLOT", 1649) == 5, "and its keys")
