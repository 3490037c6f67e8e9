-- What lesson 17 says. Its cards are played by tests/scenarios/tries.
local crashes, failures, wins, replies = all "process_exited", all "failed", all "election_won", all "request_ended"
local votes = all "vote_granted"

local function is_serving() return #the_cluster:primaries() == 3 and select(2, the_cluster:states()) == 0 end

local function voters_in(zone)
  local count = 0
  for _, voter in ipairs(the_cluster:primaries()) do count = count + (voter.zone == zone and 1 or 0) end
  return count
end

claim("*%s* is in zone a, and its replica *%s* is in zone b. No shard has both of its copies in one zone.", function(primary, replica)
  for _, each in ipairs(the_cluster:replicas()) do
    if each.zone == each:primary().zone then return false end
  end
  return primary.zone == "a" and replica.zone == "b" and replica:primary() == primary
end)
claim("All six nodes are healthy, and every shard has its two copies again.", function()
  local is_healthy = #the_cluster:running() == 6 and #the_cluster:replicas() == 3 and the_cluster:converged()
  wait_until(function() return replies[#replies].time == now() and replies[#replies].reply:find "tea" end, "1s")
  return is_healthy and replies[#replies].reply:find "tea"
end)
claim("So the healthy *%s* refuses", function(node)
  wait "10ms"
  local reply = replies[#replies]
  return reply.to == node and reply.reply:find "CLUSTERDOWN"
end)
claim("now zone b has taken two of three with it.", function()
  return #the_cluster:primaries() == 1 and find("n3"):info().cluster_size == 3 and crashes[3].node.zone == "b" and wins[1].node.zone == "b"
end)
claim("*%s* stays at PFAIL: *n3* alone can't mark it as FAIL. So *n1* is never elected", function(primary)
  return primary == wins[1].node and #wins == 1 and failures[#failures].time < crashes[3].time
end)
claim("zone b still holds two voters, *%s* and *%s*.", function(a, b)
  wait_until(is_serving, "60s")
  return a ~= b and a.zone == "b" and b.zone == "b" and voters_in "b" == 2 and #wins == 1
end)
claim("*n1* and *n3* elect *%s*, which gives zone c two voters.", function(winner)
  local before = #wins
  return voters_in "a" + voters_in "c" == 2 and wait_until(function() return #wins > before end, "3min") and wins[#wins].node == winner
end)
claim("with a manual failover to *n1*.", function()
  return wait_until(function() return voters_in "a" == 1 and voters_in "b" == 1 and voters_in "c" == 1 end, "10s")
end)

answer("Zone a loses power.", function() return is_serving() and #votes == 2 and wins[1].node == find "n4" and "Yes" or "No" end)
answer("Next, zone b loses power.", function() return is_serving() and "Yes" or "No" end)
