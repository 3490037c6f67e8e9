-- What lesson 5 says.
local handshakes, dropped, ups, tables = all "handshake_added", all "handshake_removed", all "peer_up", all "peer_slots"
local replies, syncs, roles, states = all "call_replied", all "repl_synced", all "role_changed", all "self_state"
local commands = all "command"
local starts, collisions, bumps = all "process_started", all "epoch_collision", all "epoch_bumped"

local function everybody(holds)
  for i = 1, 6 do
    if not holds(find("n" .. i)) then return false end
  end
  return true
end
local function last(list) return list[#list].time end

claim("None of them knows another one or owns a slot, so each says cluster_state:fail", function()
  return everybody(function(node) return node:info().cluster_known_nodes == 1 and node:slots() == 0 and node:state() == "fail" end)
end)
claim("Each server has given itself an ID and written it to nodes.conf", function()
  return everybody(function(node) return node:conf():find(node:id(), 1, true) end)
end)
claim("OK meant only that it would try. After %s both knew each other.", function(time)
  return about(time, now() - handshakes[1].time) and find "n1":sees(find "n2") and find "n2":sees(find "n1")
end)
claim("all six knew each other. They have %s connections, two for each pair", function(count)
  return count == the_cluster:links() and count == 6 * 5 and everybody(function(node) return node:info().cluster_known_nodes == 6 end)
end)
claim("Now *%s* owns the last slot. %s later all six nodes said cluster_state:ok.", function(owner, time)
  local given
  for _, e in ipairs(tables) do
    if e.node == owner and e.peer == owner then given = e.time end
  end
  return owner == the_cluster:owner(16383) and the_cluster:states() == 6 and about(time, last(states) - given)
end)
claim("All nodes began with epoch 0. When two nodes had the same epoch, the one with the smaller ID took a higher epoch.", function()
  for _, e in ipairs(collisions) do
    if e.node:id() > e.peer:id() or e.epoch == 0 then return false end
  end
  return #collisions > 0 and collisions[1].epoch == 1
end)
claim("Now *n1* has epoch %s, *n2* has %s, and *n3* has %s.", function(a, b, c)
  return a == find "n1":epoch() and b == find "n2":epoch() and c == find "n3":epoch() and a ~= b and b ~= c and a ~= c
end)
claim("After %s each primary had a replica with such a copy.", function(time)
  return #syncs == 3 and about(time, now() - roles[1].time)
end)
claim("It gave the nodes the epochs 1 to 6 before they met, so nobody had to change its epoch.", function()
  return collisions[#collisions].time < last(starts) and (#bumps == 0 or last(bumps) < last(starts))
end)
claim("*%s* gave up after %s, and told nobody.", function(node, time)
  return node == dropped[#dropped].node and about(time, last(dropped) - last(handshakes))
end)
claim("The higher epoch won, so *%s* kept the slots.", function(node) return node == the_cluster:owner(0) and node:epoch() == 1 end)
claim("*%s* lost its last slot, so it became a replica of *%s*.", function(node, owner)
  return node:role() == "replica" and node:primary() == owner and owner == the_cluster:owner(0) and node == roles[#roles].node
end)
claim("Nodes are a cluster when all of them know each other, and every slot has one owner.", function()
  return the_cluster:converged() and everybody(function(node) return node:info().cluster_slots_assigned == 16384 end)
end)

answer("We tell *n1* to meet *n2*", function() return find "n2":sees(find "n1") and "both know each other" end)
answer("How does *n5* get to know *n6*?", function()
  for _, e in ipairs(commands) do
    if e.line:find "MEET" and e.node ~= find "n1" then return nil end
  end
  return find "n5":sees(find "n6") and "from the heartbeats"
end)
answer("A client writes it to *n1*, the owner. What does *n1* answer?", function()
  return replies[#replies].reply:find "CLUSTERDOWN" and "an error"
end)
answer("How many slots does *n4* get from *n1*?", function() return find "n4":slots() == 0 and "none" end)
answer("nobody listens on that port. What does *n1* do?", function()
  return last(dropped) - last(handshakes) >= "5s" and "it gives up after 5 s"
end)
answer("Who owns slot 0 in the end?", function() return the_cluster:owner(0).name end)
