-- What lesson 15 says.
local additions, removals = all "peer_added", all "peer_removed"

---@param flag? string
---@return integer count the other nodes that list n7, with this flag
local function lists_with_n7(flag)
  local count = 0
  for i = 1, 6 do
    local belief = find("n" .. i):sees(find "n7")
    if belief and (not flag or belief[flag]) then count = count + 1 end
  end
  return count
end

---@return boolean whether n1 has listed n7 again, a few heartbeats later than 60 seconds after forgetting it
local function came_back()
  local added, removed = additions[#additions], removals[#removals]
  local after = added.time > removed.time and added.time - removed.time
  return added.node == find "n1" and removed.node == added.node and after and after >= "60s" and after < "75s"
end

claim("and none lists it yet.", function() return lists_with_n7() == 0 end)
claim("A new primary is idle until it gets slots.", function() return lists_with_n7() == 6 and find "n7":slots() == 0 end)
claim("The sale is over, and *%s* can go.", function(node) return node:slots() == 250 and the_cluster:owner(slot_of "cart:mia") == node end)
claim("No request failed, and *%s* now owns nothing.", function(node)
  local shop = find "shop"
  return node:slots() == 0 and lists_with_n7() == 6 and shop.answered > 100 and shop.errors == 0
end)
claim("Let's send it again, and look closer.", came_back)
claim("So every node must forget", came_back)
claim("no node is left to gossip about", function() return lists_with_n7() == 0 end)
claim("A fresh *%s* has joined", function(node) return find "n1":owner(slot_of "cart:mia") == node and lists_with_n7() == 6 end)

answer("What do the others do?", function() return lists_with_n7 "fail" == 6 and the_cluster:states() == 6 and "Keep it listed" end)
answer("Who lists it two minutes later?", function() return lists_with_n7() == 6 and "All six nodes" end)
