-- What lesson 15 says.
local additions, removals = all "peer_added", all "peer_removed"

---@param name string
---@param flag? string
---@return integer count the first six nodes that list this one, with this flag
local function lists_with(name, flag)
  local count = 0
  for i = 1, 6 do
    local belief = find("n" .. i):sees(find(name))
    if belief and (not flag or belief[flag]) then count = count + 1 end
  end
  return count
end

---@return boolean whether n1 has listed n7 again, long after its tombstone has expired
local function came_back()
  local added, removed
  for _, each in ipairs(additions) do added = each.node == find "n1" and each or added end
  for _, each in ipairs(removals) do removed = each.node == find "n1" and each or removed end
  return added.peer == find "n7" and added.time >= removed.time + "2min"
end

claim("For a big sale", function() return lists_with "n7" == 0 end)
claim("A new primary is idle", function() return lists_with "n7" == 6 and find "n7":slots() == 0 and find "n8":primary() == find "n7" end)
claim("After the sale, *%s* can go.", function(node) return node:slots() == 4096 and the_cluster:owner(slot_of "cart:mia") == node end)
claim("The quorum grows", function() return find "n1":info().cluster_size == 4 end)
claim("The last slot goes to *%s*.", function(node)
  return node == the_cluster:owner(12287) and find "n7":primary() == node and find "n8":primary() == node
end)
claim("Since Redis 7.2", function() return lists_with "n8" == 5 and find "n1":version() == "redis-8.12" end)
claim("again we send FORGET", function() return lists_with "n7" >= 5 and lists_with "n8" == 0 end)
claim("that may return must be running", came_back)
claim("a new *%s* must go", function(node) return find "n1":owner(slot_of "cart:mia") == node and lists_with "n7" == 5 end)

answer("When do the others drop it?", function() return lists_with("n8", "fail") == 6 and the_cluster:states() == 7 and "On our command" end)
answer("restarts two minutes later", function() return lists_with "n7" == 6 and "n1 adds n7 again" end)
