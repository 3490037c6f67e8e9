-- What lesson 9 says.
local crashes, suspicions, failures = all "process_exited", all "suspected", all "failed"
local delays, elections, votes, wins = all "election_delayed", all "election_started", all "vote_granted", all "election_won"

local function is_rounded(seconds, span) return math.abs(seconds - span:seconds()) <= 0.051 end

-- Whether it comes true within the motion of the beat.
local function soon(holds) return wait_until(holds, "200s") ~= nil end

claim("also holds Mia's cart, and *%s* keeps a copy.", function(replica)
  return replica:primary() == the_cluster:owner(slot_of "cart:mia") and replica:replication() == "connected"
    and slot_of "order:16858" == slot_of "cart:mia"
end)
claim("The others only notice silence", function() return #crashes == 1 and #suspicions == 0 end)
claim("When a heartbeat has gone unanswered for the node timeout, its sender **suspects** *%s*:", function(node)
  return soon(function() return suspicions[1] end) and suspicions[1].peer == node and suspicions[1].silence >= setting("T", "5s")
end)
claim("The fault might be in *%s*'s own link", function(node)
  for _, suspicion in ipairs(suspicions) do
    if suspicion.node:role() == "primary" then return suspicion.node == node and #failures == 0 end
  end
end)
claim("*%s* counts a quorum of reports. It marks *%s* as **FAIL**", function(node, failed)
  return node == failures[1].node and failed == failures[1].peer and failures[1].reports == 2 and failures[1].quorum == 2
end)
claim("Creating the cluster used 1 to %s, so the next is %s.", function(used, epoch) -- and n4 has waited briefly
  return soon(function() return elections[1] end) and elections[1].node == find "n4" and epoch == elections[1].epoch and used == epoch - 1
    and delays[1].delay >= "500ms" and delays[1].delay <= "1s"
end)
claim("Each primary may vote only once per epoch", function()
  return soon(function() return votes[2] end) and votes[1].node ~= votes[2].node and votes[1].epoch == votes[2].epoch
    and votes[1].node:role() == "primary" and votes[2].node:role() == "primary"
end)
claim("The second vote gives *%s* its quorum. It becomes a primary and claims *%s*'s slots, with epoch %s.", function(node, old, epoch)
  return soon(function() return wins[1] end) and node == wins[1].node and old == crashes[1].node and #votes == 2
    and epoch == wins[1].epoch and node:epoch() == epoch and node:owner(0) == node
end)
claim("That was a **failover**, and it took %s seconds.", function(seconds) return is_rounded(seconds, wins[1].time - crashes[1].time) end)
claim("Detecting the crash took %s of those seconds. The vote itself took only milliseconds.", function(seconds)
  return is_rounded(seconds, failures[1].time - crashes[1].time) and wins[1].time - elections[1].time < "200ms"
end)
claim("The higher epoch wins, so *%s* steps down and becomes a replica of *%s*.", function(old, new)
  return soon(function() return crashes[1].node:role() == "replica" end) and old == crashes[1].node and old:primary() == new
end)

answer("how long is the cart offline?", function()
  return soon(function() return wins[1] end) and wins[1].time - crashes[1].time > duration(setting("T", "5s")) + "500ms" and "Longer"
end)
answer("Who gets them?", function()
  return soon(function() return crashes[1].node:role() == "replica" end) and crashes[1].node:owner(0).name .. " keeps"
end)
