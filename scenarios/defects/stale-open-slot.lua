-- Valkey 9.1: docs/reference/known-defects.md#stale-open-slot
title "A failover reopens a finished migration"

local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", formed = true, repl_diskless_sync_delay = 0, appendonly = true }
wait "1s"
c.n2:call "SET {c}order paid"
c.n2:call "CONFIG SET rdb-key-save-delay 3000000" -- a snapshot takes 3 s, as with much data
c.n2:setslot(0, "importing", c.n1)
c.n1:setslot(0, "migrating", c.n2)
c.n6:restart()
expect(wait_until(function() return c.n6:state() end, "5s"), "n6 starts")
wait "1500ms"
for _, primary in ipairs { c.n2, c.n1, c.n3 } do expect(primary:setslot(0, "node", c.n2), "%s assigns the slot", primary) end
wait "6s"
c.n6:failover()
expect(wait_until(function() return c.n2:primary() == c.n6 end, "10s"), "the failover succeeds")
wait "2s"
report("slot open", c.n6:nodes():find "%[0%-" and 1 or 0)

-- The repair
if not setting("repair", true) then return end
c.n6:setslot(0, "stable")
wait "1s"
expect(c:check(), "no slot is open")
