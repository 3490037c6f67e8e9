-- What lesson 14 says.
local SLOT = 1179
local redirects, moved, dropped, atomic = all "redirected", all "operation_moved", all "data_dropped", all "atomic_migration"

-- How many keys of the slot are at the node now.
local function keys_at(node) return node:call("CLUSTER", "COUNTKEYSINSLOT", SLOT) end
local function shares(node) return node:nodes():find("%[" .. SLOT .. "%-[<>]%-") ~= nil end

claim("*%s* will own a quarter of all slots: 4096.", function(node) return node == find "n4" and node:slots() == 0 end)
claim("The client *shop* got %s MOVED and %s ASK, and no error.", function(moves, asks)
  local ask, move = 0, 0
  for _, e in ipairs(redirects) do
    if e.ask then ask = ask + 1 else move = move + 1 end
  end
  return moves == move and asks == ask and #moved == 4096
end)
claim("Slot %s holds %s keys. A tool moves it from *%s* to *%s*.", function(slot, count, from, to)
  return slot == SLOT and from == the_cluster:owner(slot) and count == keys_at(from) and to == find "n1"
end)
claim("Nothing has changed. *%s* and *%s* still share the slot, and nobody finishes the move.", function(a, b)
  return a ~= b and shares(a) and shares(b)
end)
claim("*%s* no longer owns the slot, so it deleted its %s keys. They are lost.", function(node, count)
  return dropped[#dropped].node == node and count == 6 and keys_at(node) == 0
end)
claim("first made *%s* the owner, because it had most of the keys. Then it moved the others. All %s keys are there.", function(node, count)
  return node == the_cluster:owner(SLOT) and keys_at(node) == count
end)
claim("*%s* still has all 1000 keys, because they are in one slot.", function(node) return node:call "DBSIZE" == 1000 end)
claim("*%s* and *%s* finished the move by themselves. All %s keys are there.", function(from, to, count)
  local last = atomic[#atomic]
  local source = last.importing and last.peer or last.node
  return last.step == "done" and from == source and to == the_cluster:owner(SLOT) and keys_at(to) >= count and count == 12 and keys_at(from) == 0
end)

answer("Which redirects will the client *cafe* get?", function()
  local asks, moves = 0, 0
  for _, e in ipairs(redirects) do
    if e.node.name == "cafe" and e.ask then asks = asks + 1 elseif e.node.name == "cafe" then moves = moves + 1 end
  end
  return asks == 0 and moves > 0 and "only MOVED"
end)
answer("dies before the first key has gone.", function() return "it moves to " .. the_cluster:owner(SLOT).name end)
answer("We wait ten minutes. What happens to the slot?", function() return shares(find "n1") and shares(find "n4") and "nothing" end)
answer("do with its six keys?", function() return #dropped > 0 and "it deletes them" end)
