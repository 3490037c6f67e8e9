-- What lesson 12 says.
local cuts, heals, writes = all "net_rule_added", all "net_rule_removed", all "write_ended"
local failures, requests, wins = all "failed", all "election_started", all "election_won"
local roles, replies, copies = all "role_changed", all "call_replied", all "repl_synced"
local SLOT = slot_of "cart:mia"

local function last(list) return list[#list] end

local function all_of(names, holds)
  for name in names:gmatch "%w+" do
    if not holds(find(name)) then return false end
  end
  return true
end

local function is_primary(node) return node:role() == "primary" end

-- The orders that a node has acknowledged since the link last failed.
local function orders_of(node)
  local found = {}
  for _, e in ipairs(writes) do
    if e.time > last(cuts).time and e.to == node and e["end"]:find "^acknowledged" then found[#found + 1] = e end
  end
  return found
end

local function do_both_accept()
  return all_of("n1 n4", function(node) return now() - last(orders_of(node)).time < "1s" end)
end

claim("*web1* stores its orders on *%s* in the north, and *%s* keeps a copy in the south.", function(primary, replica)
  return primary == the_cluster:owner(SLOT) and primary.zone == "north" and replica:primary() == primary and replica.zone == "south"
end)
claim("*%s* goes on acknowledging orders that *n4* never receives.", function(primary)
  wait "500ms"
  return #orders_of(primary) > 0 and find("n4"):offset() < primary:offset()
end)
claim("It first marks *n1* as FAIL, and then elects *%s*.", function(winner)
  wait_until(function() return wins[1] end, "60s")
  return winner == wins[1].node and failures[1].time <= requests[1].time
end)
claim("The north hasn't heard of epoch %s.", function(epoch)
  return epoch == wins[1].epoch and all_of("n1 n5 n6", function(node) return node:current_epoch() < epoch and node:owner(SLOT) == find "n1" end)
end)
claim("*n1* becomes a replica and reports that the cluster is ok. Only then does it copy the data of *%s*.", function(primary)
  local old = find "n1"
  wait_until(function() return last(copies).node == old end, "60s")
  local info = last(replies)
  return last(copies).primary == primary and info.node == old and info.reply:find "cluster_state:ok" and info.time < last(copies).time
end)
claim("All three primaries are in the south now", function()
  return all_of("n2 n3 n4", is_primary) and all_of("n1 n5 n6", function(node) return not is_primary(node) end)
end)
claim("With **TAKEOVER**, *%s* skips the election and gives itself a higher epoch.", function(node)
  wait "10ms"
  return last(roles).node == node and node:epoch() > find("n4"):epoch() and last(requests).time < last(cuts).time
end)
claim("After %s, both sides still accept orders. Each has a quorum of its own", function(time)
  return time == about(now() - orders_of(find "n1")[1].time) and do_both_accept()
    and all_of("n1 n2 n3 n4 n5 n6", function(node) return is_primary(node) and node:state() == "ok" and node:info().cluster_size == 3 end)
end)
claim("*n4* won epoch %s in an election, and *n1* simply took epoch %s. A claim doesn't say", function(won, taken)
  return wins[1].node == find "n4" and won == wins[1].epoch and taken == find("n1"):epoch() and taken > won
end)
claim("*%s* overwrites its data with a copy from *n1*. Every order that it has acknowledged since the link failed is lost.", function(old)
  return old == find "n4" and old:primary() == find "n1" and find("web2"):ledger().lost == #orders_of(old)
end)
claim("The primaries are back in the south, but most customers can't reach it for days.", function()
  return all_of("n2 n3 n4", is_primary) and last(cuts).time > last(heals).time and #orders_of(find "n4") == 0
end)

answer("How long do both sides accept writes?", function() return do_both_accept() and "Until the link heals" end)
answer("The south has the newest orders. Whose writes survive?", function()
  return last(orders_of(find "n4")).time > last(orders_of(find "n1")).time and the_cluster:owner(SLOT) == find "n1" and "The north's"
end)
