-- What lesson 11 says. Who accepts orders at which moment: tests/unit/world/test_split_brain.c.
local walls, heals, writes = all "net_rule_added", all "net_rule_removed", all "write_ended"
local states, wins, syncs = all "self_state", all "election_won", all "repl_synced"

local function since_wall(list, node) -- how long after the last wall this happened at the node
  local wall = walls[#walls]
  for _, e in ipairs(list) do
    if e.time > wall.time and e.node == node then return e.time - wall.time end
  end
end
-- Orders of a shop with an OK, from a second before the last wall on, and while it stood. A key of its own for each.
local function accepted(shop)
  local list, wall, heal = {}, walls[#walls], #heals == #walls and heals[#heals]
  for _, e in ipairs(writes) do
    local is_behind = e.time + "1s" > wall.time and (not heal or e.time < heal.time)
    if is_behind and e.node == find(shop) and e["end"] == "acknowledged" then list[#list + 1] = e end
  end
  return list
end
local function lost(shop) -- those that the owner does not have
  local count = 0
  for _, e in ipairs(accepted(shop)) do
    if not the_cluster:owner(866):call("GET", e.key) then count = count + 1 end
  end
  return count
end

claim("Two shops write their orders to *%s*: a bakery and a cafe.", function(owner) return owner == the_cluster:owner(866) end)
claim("A wall cuts the network in two. *%s* and the bakery are in the minority.", function(owner)
  return owner == the_cluster:owner(866) and #heals == 0
end)
claim("*%s* still accepts every order of the bakery. The cafe gets no answer.", function(owner)
  local last = writes[#writes]
  return last.node == find "bakery" and last.to == owner and last["end"] == "acknowledged"
end)
claim("*%s* cannot reach most of the primaries. So it refuses orders now, %s after the wall.", function(old, time)
  return old:state() == "fail" and old:owner(866) == old and about(time, since_wall(states, old))
end)
claim("The majority has elected *%s*, %s after the wall. It accepts the orders of the cafe.", function(heir, time)
  return heir == wins[#wins].node and about(time, since_wall(wins, heir)) and heir:owner(866) == heir
end)
claim("The network will be repaired now. While the wall stood, the bakery got an OK for %s orders.", function(orders)
  local behind = 0
  for _, e in ipairs(accepted "bakery") do
    if e.time > walls[1].time then behind = behind + 1 end
  end
  return orders == behind
end)
claim("All %s orders are lost. The bakery had an OK for each of them.", function(orders) return orders == lost "bakery" end)
claim("Two nodes claimed slot %s. *%s* has the higher epoch, %s, so it wins.", function(slot, heir, epoch)
  return slot == 866 and heir == the_cluster:owner(slot) and epoch == heir:epoch() and epoch > 3
end)
claim("*%s* deleted its data and copied that of *%s*.", function(old, heir)
  local sync = syncs[#syncs]
  return sync.full and sync.node == old and sync.primary == heir
end)
claim("With T = %s the bakery lost %s orders.", function(time, orders)
  local told = the_cluster.n2:call "CONFIG GET cluster-node-timeout"
  return time == tostring(duration(told[2] .. "ms")) and orders == lost "bakery"
end)
claim("Now only %s orders of the bakery are lost.", function(orders) return orders == lost "bakery" end)
claim("But *%s* had no replica on its side of the wall. So it refused the orders of the cafe, too.", function(heir)
  return heir == the_cluster:owner(866) and #accepted "cafe" < 30
end)

answer("What does *n1* answer?", function() return writes[#writes].to == find "n1" and writes[#writes]["end"] == "acknowledged" and "OK" end)
answer("will still be there afterwards?", function()
  for _, e in ipairs(accepted "bakery") do
    if e.time > walls[1].time and the_cluster:owner(866):call("GET", e.key) then return "some" end
  end
  return "none"
end)
answer("What does this cost?", function() return #accepted "cafe" < 30 and "the cafe cannot write either" end)
