-- What lesson 5 says.
local replies, calls = all "request_ended", all "call_replied"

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

claim("A new node gives itself a random", function() -- the previous beat has asked for cluster-enabled
  return calls[6].reply:find "yes" and each_of(3, knows(1, 0)) and the_cluster[1]:id() ~= the_cluster[2]:id()
end)
claim("So these are three separate nodes", function() return each_of(3, function(node) return node:state() == "fail" end) end)
claim("Now *%s* meets *%s*. Nodes tell", function(first, third)
  return first == find "n1" and first:sees(find "n2") and find "n2":sees(first) and third:info().cluster_known_nodes == 1
end)
claim("The error is **CLUSTERDOWN**.", function() return last_reply():find "^%-CLUSTERDOWN" and each_of(3, knows(3, 0)) end)
claim("By default, Redis requires full", function()
  return last_reply():find "^%-CLUSTERDOWN" and each_of(3, knows(3, 16383)) and not the_cluster:owner(16383)
    and the_cluster:owner(slot_of "cart:mia") == find "n1"
end)
claim("Three more nodes have joined", function() return last_reply() == "+OK" and each_of(6, knows(6, 16384)) end)
claim("We give it six fresh nodes", function() return each_of(6, knows(1, 0)) end)
claim("The tool did what we did", function() return each_of(6, knows(6, 16384)) and #the_cluster:replicas() == 3 end)
claim("are fresh again", function() return each_of(3, knows(1, 0)) end)

answer("when it stores Mia's cart?", function() return last_reply():find "^%-" and "An error" end)
answer("What now?", function() return last_reply():find "^%-" and "Still an error" end)
