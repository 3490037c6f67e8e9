-- Valkey 9.1; --set careful=true avoids it: docs/reference/known-defects.md#dropped-import
title "A promoted replica deletes imported keys"

local KEY = "{06S}order" -- in slot 0
local c = cluster { primaries = 3, replicas = 2, node_timeout = "5s", formed = true }
local promoted, silent = table.unpack(c:replicas_of(c.n2))
if setting("returning", false) then -- Redis 8.6: the slot has left the target's shard by an atomic migration
  for _, target in ipairs { c.n2, c.n1 } do
    expect(target:call "CLUSTER MIGRATION IMPORT 0 0", "an atomic migration begins")
    wait "3s"
  end
end
c.n1:call("SET", KEY, "paid")
c.n2:setslot(0, "importing", c.n1)
c.n1:setslot(0, "migrating", c.n2)
expect(c.n1:migrate(c.n2, KEY) == "OK", "the key moves")
wait "500ms"
if not setting("returning", false) then
  silent:freeze()
  c.n2:call("CLUSTER", "SETSLOT", 0, "NODE", c.n2:id()) -- Valkey replies NOREPLICAS
  silent:thaw()
end
wait "5s"
if setting("careful", false) then expect(c.n2:setslot(0, "node", c.n2), "the command succeeds now") end
promoted:failover()
expect(wait_until(function() return c.n2:primary() == promoted end, "10s"), "the failover succeeds")
wait "3s"
local copies = 0
for _, node in ipairs(c.nodes) do copies = copies + node:call "DBSIZE" end
report("key lost", copies == 0 and 1 or 0)
