-- What lesson 18 says.
local starts, crashes, cuts, wins = all "process_started", all "process_exited", all "net_rule_added", all "election_won"
local replies = all "request_ended"

local function keys_on(node) return node:call "DBSIZE" or 0 end

local function count_since(list, time)
  local count = 0
  for _, e in ipairs(list) do count = count + (e.time >= time and 1 or 0) end
  return count
end

-- The replica that replaces n1 after it is cut off for the second time.
local function next_winner()
  wait_until(function() return count_since(wins, cuts[2].time) > 0 end, "30s")
  return wins[#wins].node
end

local function reports_five()
  local silent = 0
  for _, each in ipairs(the_cluster.nodes) do silent = silent + (find("n1"):sees(each).pfail and 1 or 0) end
  return silent == 5
end

claim("The replica *%s* crashes, and leaves *%s* without a copy.", function(replica, primary)
  return replica:status() == "dead" and find("n3"):sees(replica).follows == primary and #the_cluster:replicas_of(primary) == 0
end)
claim("It restarts whatever *n1* reports, and asks again.", function()
  wait "100ms"
  return count_since(starts, crashes[1].time) == 1 and starts[#starts].node == crashes[1].node
end)
claim("only *n1* is cut off. The others have already promoted *%s* in its place.", function(winner)
  -- The next beat begins at the same instant, and restarts nodes.
  return #cuts == 1 and count_since(crashes, cuts[1].time) == count_since(crashes, now()) and reports_five()
    and winner == wins[#wins].node
end)
claim("It trusts *n1*, and restarts five healthy nodes.", function()
  wait "150ms"
  return count_since(starts, cuts[1].time) == 5
end)
claim("Only the %s keys on *n1* are left.", function(count)
  local elsewhere = 0
  for _, name in ipairs { "n2", "n3", "n5", "n6" } do elsewhere = elsewhere + keys_on(find(name)) end
  return count == keys_on(find "n1") and elsewhere == 0
end)
claim("Watch the cluster promote *%s*, which has both keys of *n1*.", function(replica)
  return replica == next_winner() and keys_on(replica) == 2
end)
claim("All six keys are safe, and the operator never had to act.", function()
  wait_until(function() return find("n1"):role() == "replica" end, "30s")
  return keys_on(find "n4") + keys_on(find "n2") + keys_on(find "n3") == 6 and count_since(starts, cuts[2].time) == 0
end)
claim("*%s* crashes, and its machine refuses connections. *%s* only stalls, so a request just waits.", function(crashed, stalled)
  wait "50ms"
  return replies[#replies].to == crashed and replies[#replies].reply == "connection refused" and stalled:status() == "frozen"
end)
claim("It restarts *%s*, and leaves *n6* to recover by itself.", function(node)
  local crashed_at = crashes[#crashes].time
  wait_until(function() return find("n6"):status() == "running" end, "30s")
  return count_since(starts, crashed_at) == 1 and starts[#starts].node == node
end)

answer("What does that prove?", function() return reports_five() and "Nothing yet" end)
answer("What should the operator do?", function()
  return next_winner() == find "n4" and count_since(starts, cuts[2].time) == 0 and "Wait for the failover"
end)
