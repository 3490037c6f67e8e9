-- What lesson 16 says.
local started, exited, won = all "process_started", all "process_exited", all "election_won"

local function keys_of(node) return node:call "DBSIZE" end
local function last_of(list, node)
  for i = #list, 1, -1 do
    if list[i].node == node then return list[i] end
  end
end
local before = 0 -- the keys of n1 when they were told
local function is_count(word, count) return word == (count == 0 and "none" or count) end

claim("We restart one node after another, with %s between them.", function(pause) return about(pause, "10s") end)
claim("*shop* lost %s of %s writes that Redis had acknowledged.", function(lost, acked)
  return acked == find "shop".acked and lost == find "shop":ledger().lost and #exited == 6
end)
claim("%s more writes failed.", function(failed) return failed == find "shop".failed end)
claim("*%s* has %s keys, and its replica *%s* has the same.", function(node, keys, replica)
  before = keys_of(node)
  return keys == before and keys == keys_of(replica) and replica:primary() == node
end)
claim("*%s* runs again after %s. It is still the primary, but it has no keys.", function(node, took)
  local from, to = last_of(exited, node), last_of(started, node)
  return node == find "n1" and node:role() == "primary" and keys_of(node) == 0 and about(took, to.time - from.time)
end)
claim("*%s* copied the empty *%s*. Now all %s keys are lost.", function(replica, node, keys)
  return replica:primary() == node and keys_of(replica) == 0 and keys_of(node) == 0 and keys == before
end)
claim("No write of *cafe* is lost. But %s writes failed while their primary restarted.", function(failed)
  return failed == find "cafe".failed and find "cafe":ledger().lost == 0
end)
claim("*%s* has restarted. Next we tell it to take over from *%s*, with `CLUSTER FAILOVER`.", function(node, primary)
  return node:primary() == primary and last_of(started, node).time > now() - "6s"
end)
claim("*%s* is the primary now. The slowest write took %s, and %s failed.", function(node, took, failed)
  return won[#won].node == node and node:role() == "primary" and about(took, find "bank".slowest) and is_count(failed, find "bank".failed)
end)
claim("*%s* is a replica now, so no write is lost when it restarts.", function(node) return node:role() == "replica" and node:primary() == won[1].node and #won == 1 end)
claim("All six nodes have restarted. Of %s writes of *bank* %s were lost, and %s failed.", function(acked, lost, failed)
  return acked == find "bank".acked and is_count(lost, find "bank":ledger().lost) and is_count(failed, find "bank".failed)
end)

answer("What will users notice?", function()
  local shop = find "shop"
  return shop:ledger().lost > 0 and shop.failed > 0 and "errors and lost data"
end)
answer("How long will writes to this shard wait?", function() return find "bank".slowest < duration "100ms" and "less than 0.1 s" end)
