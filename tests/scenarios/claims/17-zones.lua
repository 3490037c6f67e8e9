-- What lesson 17 says.
local wins, offs, states = all "election_won", all "process_exited", all "self_state"

-- How long after the loss of the last node did the last one serve again?
local function outage() return states[#states].state == "ok" and states[#states].time - offs[#offs].time or duration "0s" end
local function dead(name, zone) return find(name):status() == "dead" and find(name).zone == zone end
local function primaries_in(zone)
  local count = 0
  for _, each in ipairs(the_cluster:zone(zone)) do count = count + (each:role() == "primary" and 1 or 0) end
  return count
end

claim("Zone %s loses its power. *%s* and *%s* are dead.", function(zone, a, b) return a ~= b and dead(a.name, zone) and dead(b.name, zone) end)
claim("After %s all keys were served again: *%s* has replaced *%s*.", function(time, heir, old)
  return about(time, outage()) and heir == wins[1].node and heir == the_cluster:owner(0) and old == find "n1" and old:status() == "dead"
end)
claim("All six nodes are healthy again.", function() return #the_cluster:running() == 6 and the_cluster:converged() end)
claim("Two minutes later the cluster still refuses every key.", function()
  local ok = the_cluster:states()
  return ok == 0 and now() - offs[#offs].time > "2min"
end)
claim("Zone c had two of the three primaries. *%s* alone is no majority, so no replica can be elected.", function(node)
  return node:role() == "primary" and node:status() == "running" and #the_cluster:primaries() == 1 and #wins == 1
end)
claim("All six nodes are healthy. But zone %s still has two primaries.", function(zone)
  return #the_cluster:running() == 6 and pcall(the_cluster.zone, the_cluster, zone) and primaries_in(zone) == 2
end)
claim("`CLUSTER FAILOVER` at *%s* gives it its old role back. Each zone has one primary again.", function(node)
  return node == wins[2].node and node == the_cluster:owner(0) and primaries_in "a" == 1 and primaries_in "b" == 1 and primaries_in "c" == 1
end)
claim("This time all keys were served again after %s.", function(time) return about(time, outage()) and #wins == 3 end)

answer("Will the cluster serve all keys again, without zone a?", function() return wins[1].node:state() == "ok" and "yes" end)
answer("Some days later, zone c fails.", function() return find "n2":state() == "fail" and "no" end)
