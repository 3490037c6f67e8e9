-- What lesson 18 says.
local exited, started, won, rules = all "process_exited", all "process_started", all "election_won", all "net_rule_added"
local reconciled = all "operation_begun"

local function keys()
  local sum = 0
  for _, each in ipairs(the_cluster.nodes) do
    if each:role() == "primary" then sum = sum + each:call "DBSIZE" end
  end
  return sum
end
local function is_whole() return wait_until(function() return the_cluster:owner(0) end, "1s") end

claim("The cluster has %s keys.", function(count) return count == keys() end)
claim("Only *%s* was cut off. The program replaced %s healthy nodes.", function(node, count)
  local fresh = 0
  for i = 7, #started do fresh = fresh + (started[i].fresh and 1 or 0) end
  return node == find "n1" and count == fresh and count == #exited
end)
claim("The new nodes are empty. %s of %s keys are left.", function(left, all_keys) return left == keys() and all_keys == 3000 end)
claim("*%s* took over from *%s*. All %s keys are there.", function(heir, old, count)
  return won[#won].node == heir and old:primary() == heir and count == keys()
end)
claim("The program did nothing, and that was right: the cluster repaired itself.", function() return #reconciled == 2 and is_whole() end) -- twice `create`
claim("The program acts: %s restarts.", function(node)
  local before = #started
  if node:status() ~= "running" then wait_until(function() return #started > before end, "1s") end
  return started[#started].node == node and not started[#started].fresh
end)
claim("*%s* dies.", function(node) return node:status() == "dead" end)
claim("*%s* stops for some seconds.", function(node) return node:status() == "frozen" end)
claim("*%s* is cut off for some seconds.", function(node)
  wait "1ms" -- the rule is told at the same moment
  return rules[#rules].cut and rules[#rules].from == tostring(tonumber(node.name:sub(2)) - 1) -- hosts count from 0
end)
claim("%s nodes died, and the program did %s actions. %s of %s keys are there.", function(deaths, actions, left, all_keys)
  return deaths == actions and actions == #reconciled - 2 and left == keys() and all_keys == 3000
end)

answer("What does the program know now?", function()
  return find "n1":status() == "running" and "neither: both look the same from n1"
end)
answer("What should the program do?", function() return #reconciled == 2 and find "n1":role() == "replica" and "wait" end)
