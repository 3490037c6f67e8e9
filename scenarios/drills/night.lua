-- An exam: something is broken, and you have fifteen minutes to find and repair it. The seed decides what it is.
--
--   slotscope view night --seed 7                       look as a node or a client does (Tab, then I); type in the terminal (T)
--   slotscope run night --seed 7 --set solve=true       one way to repair it, for the teacher
title "Three in the morning"

local minutes, solve = setting("minutes", 15), setting("solve", false)
local c = cluster { primaries = 3, replicas = 1, node_timeout = "5s", appendonly = true, formed = true }
local shop = c:client { name = "shop", rate = 20, keys = "order:{1..100000}", in_order = true }

-- Two primaries by chance, and a slot in the middle of what the first one owns.
local first = math.random(3)
local a, b = c[first], c[first % 3 + 1]
local replica = c:replicas_of(a)[1]
local slot = ({ 2000, 8000, 13000 })[first]

-- Some faults are commands from another machine: the Commands tab lists them for the node.
local admin = client { name = "admin" }
local function command(node, line)
  local conn = admin:connect(node)
  conn:call(line)
  conn:close()
end

-- What breaks, how to repair it, and what to say about it in the end.
local faults = {
  { function() a:kill() b:kill() end, function() a:restart() b:restart() end,
    "*" .. a .. "* and *" .. b .. "* died at the same moment. One primary of three is no majority, so no replica could be elected. Start one of them again." },
  { function() command(a, "CLUSTER DELSLOTSRANGE " .. slot .. " " .. slot + 99) end, function() a:addslotsrange(slot, slot + 99) end,
    "The slots " .. slot .. " to " .. slot + 99 .. " had no owner. `CLUSTER ADDSLOTSRANGE` at *" .. a .. "* gives them back, with their keys." },
  { function() command(a, "CONFIG SET maxmemory 1mb") end, function() a:call "CONFIG SET maxmemory 0" end,
    "The memory of *" .. a .. "* was limited to 1 MB, so it refused writes. `CONFIG SET maxmemory` gives it more." },
  { function() replica:kill() command(a, "CONFIG SET min-replicas-to-write 1") end, function() replica:restart() end,
    "*" .. a .. "* accepts writes only while it has a replica, and *" .. replica .. "* was dead. Start it again." },
  { function() replica:kill() a:freeze() end, function() a:thaw() end,
    "The process of *" .. a .. "* was stopped, and its replica was dead. Let it go on (P), or start it again." },
}
local breaks, repairs, story = table.unpack(faults[math.random(#faults)])

step "All is well"
say "A shop writes its orders to a cluster of three primaries and three replicas."
wait "5s"

step "3:00"
say("It is three in the morning, and the shop gets errors. Find out why, and repair it. You have %d minutes.", minutes)
breaks()
local start = now()
expect(wait_until(function() return shop.errors > 0 end, "30s"), "the shop gets errors")
if solve then at(now() + "20s", repairs) end

-- Repaired is what has worked for ten seconds.
local errors, since = shop.errors, now()
local function works()
  local _, refusing = c:states()
  if shop.errors > errors or refusing > 0 then errors, since = shop.errors, now() end
  return now() - since >= "10s"
end
local repaired = wait_until(works, duration "1min" * minutes)

step "The report"
report("repaired", repaired and "yes" or "no")
report("minutes without service", string.format("%.1f", (since - start):seconds() / 60))
report("orders that failed", shop.failed)
shop:stop()
expect(repaired, "the shop works again")
if repaired then
  wait "2s"
  local lost = shop:ledger().lost
  report("orders lost that had an OK", lost)
  expect(lost == 0, "no order with an OK is lost")
  say("The shop works again after %s. %d orders failed, and %d with an OK are lost.", since - start, shop.failed, lost)
else
  say("The time is over, and the shop still gets errors.")
end
wait "3s"
say("%s", story)
wait "5s"
