-- Incident: slots move at once in Valkey 9, and their target is cut off at the worst moment. Two primaries own them, and orders vanish.
--
-- Do it by hand:  before the network heals, type CLUSTER NODES at the prompts of n1 and n2: who owns slot 866?
-- Try also:       --set rate=20   fewer orders, and fewer are lost
title "Orders vanish on healing"

profile "valkey-9.1"
local rate = setting("rate", 200)
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", link = { latency = "200us", jitter = "100us" }, formed = true }
local source = c.n1

-- A sentence, and the time to read it in the view.
local function tell(...)
  say(...)
  wait "3s"
end

local function shop(name, tag)
  return c:client { name = name, rate = rate, keys = tag .. name .. ":{1..100000}", in_order = true, attempts = 1 }
end

-- The slots go to the target. It is cut off when it has just taken them. Returns the wall when the source has given up.
local function move_behind_wall(first, last, target)
  local wall, has_failed, watch
  watch = on("atomic_migration", function(e)
    if e.node == target and e.step == "done" then wall = isolate(target) end
    if e.node == source and e.step == "failed" then has_failed = true end
  end)
  source:call("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", first, last, "NODE", target:id())
  expect(wait_until(function() return wall end, "5s"), "%s has taken the slots", target)
  say("*%s* has taken the slots. Before it can tell anybody, its network fails.", target)
  expect(wait_until(function() return has_failed end, "30s"), "%s gives up", source)
  watch:stop()
  return wall
end

local function bill_of(client)
  expect(wait_until(function() return c:converged() end, "60s"), "all nodes agree")
  client:stop()
  wait "2s"
  return client:ledger()
end

-- What the source says about its latest migration.
local function last_message()
  local fields = source:call("CLUSTER", "GETSLOTMIGRATIONS")[1]
  for i = 1, #fields, 2 do
    if fields[i] == "message" then return fields[i + 1] end
  end
end

step "What people saw"
say "A shop writes orders to slot 866, in a cluster of Valkey 9.1. *n1* owns this slot."
local orders = shop("shop", "{hello}")
wait "3s"
tell "An operator moves slots 0 to 999 from *n1* to *n2*, all at once."
local wall = move_behind_wall(0, 999, c.n2)
local before = orders.acked
say "*n1* has waited ten seconds for news of *n2*. Now it serves the slots again, and the shop works."
wait "10s"
local since = orders.acked - before
expect(since > rate * 9 and source:state() == "ok", "%d orders got an OK", since)
local question = predict { "*n1* has acknowledged " .. since .. " orders since then. The network will heal now. What becomes of them?",
  choices = { "they stay at n1", "they move to n2", "they are lost" }, answer = 3 }
wall:heal()
local book = bill_of(orders)
expect(book.lost >= since and book.unexplained == 0, "%d orders are lost", book.lost)
question:reveal()
report("lost", book.lost)
tell("%d orders are lost. Each of them had got an OK.", book.lost)

step "Why"
local owner = c:owner(866)
expect(owner ~= source and owner:epoch() > source:epoch(), "%s has the higher epoch", owner)
tell "*n2* took the slots with a new epoch, and needed no vote for that. Behind the wall nobody heard of it."
tell "When the network healed, the higher epoch won. *n1* deleted its keys of these slots, with all new orders."
local warning = last_message():match "migration may have succeeded with lost writes"
expect(warning, "the source has warned")
tell("When *n1* gave up, `CLUSTER GETSLOTMIGRATIONS` showed a warning: `%s`.", warning)

step "What helps"
local target = c:owner(8000)
say("We tidy up first: the slots go back to *n1*, and *n2* becomes a replica of *%s*.", target)
expect(c:reshard { slots = "0-999", to = source, atomic = true }, "the slots are back")
expect(wait_until(function() return c.n2:role() == "replica" end, "10s") and c.n2:call("CLUSTER", "REPLICATE", target:id()) == "OK", "n2 follows")
wait "12s"
say("The same happens again, with slots 5000 to 5099 and *%s* as the target.", target)
orders = shop("cafe", "{bar}")
wait "3s"
wall = move_behind_wall(5000, 5099, target)
tell("This time the operator reads the warning. *%s* must not come back with its claim.", target)
target:power_off()
wall:heal()
tell("The operator switches *%s* off before the network heals. It may come back only as a new, empty node.", target)
book = bill_of(orders)
expect(book.lost == 0 and c:owner(5061) == source, "%d orders are lost", book.lost)
tell("The slots have stayed at *n1*. All %d orders that got an OK are there.", book.acked)

step "What to keep"
tell "If a migration ends with the warning \"may have succeeded\", keep its target out of the cluster."
wait "2s"
