-- What lesson 6 says.
local handshakes, ups, tables, moves = all "handshake_added", all "peer_up", all "peer_slots", all "slots_moved"
local suspicions, failures, clearings, states = all "suspected", all "failed", all "cleared", all "self_state"
local cuts, heals = all "net_rule_added", all "net_rule_removed"

local function last(list) return list[#list].time end
-- When a node got its newest slot.
local function given(owner)
  local time
  for _, e in ipairs(tables) do
    if e.node == owner and e.peer == owner then time = e.time end
  end
  return time
end

claim("After %s there were %s connections. Each heartbeat names some other nodes.", function(time, count)
  return count == the_cluster:links() and about(time, last(ups) - handshakes[1].time)
end)
claim("Each of %s nodes connects to %s others: %s connections.", function(nodes, others, links)
  return others == nodes - 1 and tostring(links):gsub(",", "") == tostring(nodes * others)
end)
claim("It also pings every node that it has not heard for %s, half of the node timeout T.", function(time) return about(time, duration "2.5s") end)
claim("*%s* told each of them in a heartbeat: %* The last one was *%s*, after %s.", function(owner, slowest, time)
  return owner == moves[#moves].peer and slowest == moves[#moves].node and about(time, last(moves) - given(owner))
end)
claim("After %s all others knew that *%s* owned slot 16383.", function(time, owner)
  return owner == the_cluster:owner(16383) and about(time, last(moves) - given(owner))
end)
claim("They told *%s* that *%s* was alive, but not which slots it owned.", function(node, owner)
  return owner == the_cluster:owner(16383) and node:owner(16383) == nil and not node:sees(owner).fail
end)
claim("After %s *%s* learned the owner from *%s* itself.", function(time, node, owner)
  return node == moves[#moves].node and owner == moves[#moves].peer and about(time, last(moves) - last(heals))
end)
claim("After %s *%s* marked *%s* as PFAIL", function(time, node, peer)
  for _, e in ipairs(suspicions) do
    if e.time > last(cuts) and e.node == node and e.peer == peer then return about(time, e.time - last(cuts)) end
  end
end)
claim("*%s* reaches %s of %s primaries, itself included. That is no majority. It still owns its slots, but refuses every key.", function(node, count, total)
  local reached = 1
  for i = 1, 5 do
    if not node:sees(find("n" .. i)).pfail then reached = reached + 1 end
  end
  return node:state() == "fail" and count == reached and total == 6
end)
claim("*%s* knew of %s nodes that suspect *%s*: a majority of %s. So", function(node, reports, peer, total)
  return node == failures[1].node and reports == failures[1].reports and peer == failures[1].peer and total == the_cluster.n1:info().cluster_size
end)
claim("told everybody, %s after the last cut.", function(time) return about(time, failures[1].time - last(cuts)) end)
claim("Now all nodes mark *%s* as FAIL, even those that can still reach it. Its slots have no owner, so all nodes refuse every key.", function(node)
  for i = 1, 5 do
    local belief = find("n" .. i):sees(node)
    if not belief or not belief.fail then return false end
  end
  return select(2, the_cluster:states()) == 6
end)
claim("All nodes served again %s after the FAIL. A FAIL stays for 2 T = %s at least, so", function(time, least)
  return about(time, last(states) - failures[1].time) and about(least, duration "10s") and last(clearings) - failures[1].time >= "10s"
end)
claim("A node is marked as FAIL when a majority of the primaries suspects it.", function()
  return failures[1].quorum == 4 and failures[1].reports >= 4
end)

answer("How many connections will the 6 nodes have in the end?", function() return the_cluster:links() .. ":" end)
answer("cannot reach each other, but all others reach both", function() return find "n6":owner(16383) == nil and "no" end)
answer("How many more nodes must suspect it first?", function() return failures[1].reports - 1 .. " more" end)
answer("When will the cluster serve keys?", function() return last(states) - failures[1].time >= "10s" and "10 s after the FAIL" end)
answer("How many of the 6 old nodes will connect to it?", function()
  for i = 1, 6 do
    if not find("n" .. i):sees(find "new").connected then return nil end
  end
  return "all"
end)
