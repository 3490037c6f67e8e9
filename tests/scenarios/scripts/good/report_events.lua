-- Each failure report is an event, also in a cluster whose trace holds those of a message in one record.
local c = cluster { primaries = 30, node_timeout = "2s", formed = true }
local dead = { c.n2, c.n3, c.n17 }
local held, added, removed, wrong = {}, 0, 0, 0

local function follow(event, is_held)
  local key = ("%s %s %s"):format(event.node, event.reporter, event.peer)
  local is_dead = event.peer == dead[1] or event.peer == dead[2] or event.peer == dead[3]
  if (held[key] or false) == is_held or not is_dead or event.time ~= now() then wrong = wrong + 1 end
  held[key] = is_held
end
on("report_added", function(event) added = added + 1; follow(event, true) end)
on("report_removed", function(event) removed = removed + 1; follow(event, false) end)

for _, node in ipairs(dead) do node:kill() end
wait "6s"
local counted, before = 0, added
for _, node in ipairs(c:primaries()) do
  for _, peer in ipairs(dead) do counted = counted + node:call("CLUSTER", "COUNT-FAILURE-REPORTS", peer:id()) end
end
expect(counted > 1000, "the nodes hold %d reports", counted)
expect(counted >= before - removed and counted <= added, -- more arrive while the calls are made
  "%d reports, %d added, %d removed", counted, added, removed)

for _, node in ipairs(dead) do node:restart() end
wait "10s"
expect(removed > 1000, "%d reports were removed", removed)
expect(wrong == 0, "%d events contradict the earlier ones", wrong)
expect(not pcall(on, "reports_changed", function() end), "the combined record is no event")
