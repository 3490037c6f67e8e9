-- Valkey 9.1: docs/reference/known-defects.md#stale-open-slot
title "The mark of a failed SETSLOT outlasts an atomic migration"

local c = cluster { primaries = 3, replicas = 1, node_timeout = "5s", formed = true }
local promoted = c:replicas_of(c.n2)[1]
cut(c.n2, promoted)
if not c:reshard { slots = 1, from = c.n1, to = c.n2 } then -- Valkey replies NOREPLICAS to SETSLOT IMPORTING
  expect(c:reshard { slots = 1, from = c.n1, to = c.n2, atomic = true }, "the slot moves")
end
heal()
wait "8s"
c.n2:kill()
expect(wait_until(function() return promoted:role() == "primary" end, "30s"), "the replica replaces n2")
c.n2:restart()
wait "8s"
report("partial setslot", promoted:nodes():find("[0-<-", 1, true) and 1 or 0)

-- The repair
promoted:setslot(0, "stable")
wait "1s"
expect(c:check(), "no slot is open")
