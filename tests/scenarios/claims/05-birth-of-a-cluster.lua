-- What lesson 5 says.
local replies = all "call_replied"

---@return string
local function last_reply() return replies[#replies].reply end

---@param count integer of the first nodes
---@param holds fun(node: Node): any
---@return boolean
local function each_of(count, holds)
  for i = 1, count do
    if not holds(the_cluster[i]) then return false end
  end
  return true
end

---@param nodes integer
---@param slots integer
---@return fun(node: Node): boolean
local function knows(nodes, slots)
  return function(node) return node:info().cluster_known_nodes == nodes and node:info().cluster_slots_assigned == slots end
end

claim("it goes by a random **node ID**", function() return each_of(3, knows(1, 0)) and the_cluster[1]:id() ~= the_cluster[2]:id() end)
claim("a MEET from *%s* asks *%s* to add it.", function(first, third)
  return first == find "n1" and first:sees(find "n2") and find "n2":sees(first) and third:info().cluster_known_nodes == 1
end)
claim("so the list of *%s* still has a gap.", function(second) return second == find "n2" and knows(2, 0)(second) and knows(3, 0)(find "n1") end)
claim("we give each node a third", function() return last_reply():find "^%-CLUSTERDOWN" end) -- the reply of the previous beat
claim("Nodes take no slots by themselves", function() return each_of(3, knows(3, 0)) end)
claim("Then the news from *%s* arrives", function(owner) return knows(3, 16384)(owner) and each_of(2, knows(3, 16383)) end)
claim("By default, Redis requires full", function()
  return last_reply():find "^%-CLUSTERDOWN" and each_of(3, knows(3, 16383)) and the_cluster:owner(slot_of "cart:mia") == find "n1"
    and not the_cluster:owner(16383)
end)
claim("we introduce three more nodes", function() return each_of(6, knows(6, 16384)) end)
claim("does all three steps.", function() return each_of(6, knows(6, 16384)) and #the_cluster:replicas() == 3 end)

answer("on the list of *n2*?", function() -- the replies are those of the two MEETs
  local requests = #replies
  return requests == 2 and wait_until(function() return each_of(3, knows(3, 0)) end, "30s") and "A message from n1"
end)
answer("Which accept it?", function() return last_reply():find "^%-CLUSTERDOWN" and the_cluster:states() == 0 and "None of them" end)
answer("Which nodes accept theirs?", function() return the_cluster:states() == 1 and find "n3":state() == "ok" and "Only n3" end)
