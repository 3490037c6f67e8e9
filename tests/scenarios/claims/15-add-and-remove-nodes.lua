-- What lesson 15 says.
local forgotten, added, roles, ended = all "peer_removed", all "peer_added", all "role_changed", all "request_ended"
local function lists(node) return node:info().cluster_known_nodes end

claim("We want to remove *%s* again. First we move its %s slots to *%s*.", function(node, slots, to)
  return node == find "n7" and slots == node:slots() and slots == 100 and to == find "n2"
end)
claim("*%s* has one slot left.", function(node) return node:slots() == 1 end)
claim("A primary that loses its last slot becomes a replica of the new owner.", function()
  return roles[#roles].node == find "n7" and find "n7":primary() == the_cluster:owner(0) and find "n7":slots() == 0
end)
claim("The shop sent %s requests meanwhile. None of them failed.", function(count)
  return count == find "shop".begun and find "shop".acked + find "shop".answered + find "shop".under_way == count
end)
claim("All six nodes have marked *%s* as FAIL, but they still list it.", function(node)
  for i = 1, 6 do
    local belief = find("n" .. i):sees(node)
    if not belief or not belief.fail then return false end
  end
  return true
end)
claim("Each of the six nodes lists seven nodes.", function()
  for i = 1, 6 do
    if lists(find("n" .. i)) ~= 7 then return false end
  end
  return true
end)
claim("We send `CLUSTER FORGET` to *%s* and *%s*. Now they list six.", function(a, b)
  return a ~= b and lists(a) == 6 and lists(b) == 6 and lists(find "n3") == 7
end)
claim("After %s *%s* lists *%s* again. The other nodes told it about *%s*.", function(time, node, back, named)
  local gone, again
  for _, e in ipairs(forgotten) do
    if e.node == node and e.peer == back then gone = e.time end
  end
  for _, e in ipairs(added) do
    if e.node == node and e.peer == back then again = e.time end
  end
  return gone and again > gone and about(time, again - gone) and named == back and node == find "n1"
end)
claim("Two minutes later, no node lists *%s*. It has left the cluster.", function(node)
  for i = 1, 6 do
    if find("n" .. i):sees(node) then return false end
  end
  return node == find "n7"
end)

answer("What will *n7* be then?", function() return find "n7":primary() == find "n2" and "a replica of n2" end)
answer("How many nodes will *n1* list in two minutes?", function() return lists(find "n1") == 7 and "seven" end)
