-- What lesson 12 says.
local cuts, heals, writes = all "net_rule_added", all "net_rule_removed", all "write_ended"
local wins, roles, states, replies = all "election_won", all "role_changed", all "self_state", all "call_replied"

local function last(list) return list[#list].time end
local function everybody(names, holds)
  for name in names:gmatch "%w+" do
    if not holds(find(name)) then return false end
  end
  return true
end
-- The numbers of the writes to which this node has said OK since the network was cut last, as "17-50".
local function acknowledged(node)
  local low, high
  for _, e in ipairs(writes) do
    if e.time > last(cuts) and e.to == node and e["end"]:find "^acknowledged" then
      local number = tonumber(e.key:match "%d+$")
      low, high = low or number, number
    end
  end
  return low and low .. "-" .. high
end

claim("The primary *n1* is in the north, with the replicas *n5* and *n6*. The primaries *n2* and *n3* are in the south.", function()
  return everybody("n1 n5 n6", function(node) return node.zone == "north" end) and everybody("n2 n3 n4", function(node) return node.zone == "south" end)
    and everybody("n1 n2 n3", function(node) return node:role() == "primary" end)
    and everybody("n4 n5 n6", function(node) return node:role() == "replica" end)
end)
claim("*%s* owns the key `hello`, with epoch %s. Its replica *%s* is in the south.", function(owner, epoch, replica)
  return owner == the_cluster:owner(866) and owner:epoch() == epoch and replica:primary() == owner and replica.zone == "south"
end)
claim("The south has elected *%s*, with epoch %s. *%s* reaches only one of three primaries", function(heir, epoch, old)
  return heir == wins[1].node and heir:epoch() == epoch and old:state() == "fail" and old:sees(find "n2").pfail and old:sees(find "n3").pfail
    and old:role() == "primary"
end)
claim("The nodes in the north believe that *%s* owns the key. The nodes in the south believe that *%s* does.", function(old, heir)
  return everybody("n1 n5 n6", function(node) return node:owner(866) == old end) and everybody("n2 n3 n4", function(node) return node:owner(866) == heir end)
end)
claim("*%s* names itself. But it refuses the client's write: \"%s\"", function(node, error)
  return node == replies[#replies].node and replies[#replies].reply:find(error, 1, true)
end)
claim("%s after the repair *%s* knew that *%s* owned its slots with epoch %s. Its own epoch was 1", function(time, old, heir, epoch)
  local demoted
  for _, e in ipairs(roles) do
    if e.node == old and e.primary == heir then demoted = e.time end
  end
  return old:primary() == heir and heir:epoch() == epoch and demoted and about(time, demoted - last(heals))
end)
claim("all six nodes believed that *%s* owned the key.", function(owner)
  return everybody("n1 n2 n3 n4 n5 n6", function(node) return node:owner(866) == owner end)
end)
claim("So the writes %s are lost: *%s* had said OK to them while the line was broken.", function(range, node)
  return node:role() == "replica" and range == acknowledged(node)
end)
claim("*%s* accepted writes again after %s. It first waited for %s to hear whether another node had taken its slots.", function(node, time, lock)
  return node == states[#states].node and about(time, last(states) - last(heals)) and about(lock, "5s")
end)
claim("All three primaries are in the south now", function()
  return everybody("n2 n3 n4", function(node) return node:role() == "primary" end) and everybody("n1 n5 n6", function(node) return node:role() == "replica" end)
end)
claim("Each side has three primaries that reach each other, so each side has a majority.", function()
  return everybody("n1 n2 n3 n4 n5 n6", function(node)
    return node:role() == "primary" and node:state() == "ok" and node:info().cluster_size == 3
  end)
end)
claim("*%s* in the north owns the key `hello` with epoch %s. *%s* in the south owns it with epoch %s.", function(a, first, b, second)
  return a:owner(866) == a and b:owner(866) == b and a:epoch() == first and b:epoch() == second and first > second
    and a.zone == "north" and b.zone == "south"
end)
claim("The north had the higher epochs. %s after the repair *n2*, *n3* and *n4* were replicas of the nodes in the north.", function(time)
  local latest
  for _, e in ipairs(roles) do
    if e.node.zone == "south" and e.primary then latest = e.time end
  end
  return about(time, latest - last(heals)) and everybody("n2 n3 n4", function(node) return node:primary().zone == "north" end)
end)
claim("The writes %s of the users in the south are lost.", function(range) return range == acknowledged(find "n4") end)

claim("*%s* beat *%s*, *%s* beat *%s*, *%s* beat *%s*.", function(a, b, c, d, e, f)
  return b:primary() == a and d:primary() == c and f:primary() == e and a:id() < b:id() and c:id() < d:id() and e:id() < f:id()
end)

answer("Who will own the key `hello` when the line is repaired?", function() return the_cluster:owner(866).name end)
answer("who owns the key. What does *n1* answer?", function() return find "n1":owner(866).name end)
answer("Why will *n1* give up its slots?", function() return find "n4":epoch() > 6 and "n4 has a higher epoch" end)
answer("When will *n3* accept writes?", function() return last(states) - last(heals) > "4.5s" and "after about 5 s" end)
answer("Which of these writes will be lost?", function() return the_cluster:owner(866).zone == "north" and "those of the south" end)
answer("with the same epoch, ", function() return the_cluster:owner(866).name end)
