-- What lesson 9 says.
local deaths, suspicions, failures = all "process_exited", all "suspected", all "failed"
local delays, requests, votes, wins = all "election_delayed", all "election_started", all "vote_granted", all "election_won"

claim("%s after the death a first node marked *%s* as PFAIL", function(time, node)
  return node == deaths[1].node and node == suspicions[1].peer and about(time, suspicions[1].time - deaths[1].time)
end)
claim("Two of three primaries suspect *%s* now. That is a majority, so *%s* is marked as FAIL", function(node, marked)
  local suspecting = 0
  for _, primary in ipairs { find "n2", find "n3" } do
    local belief = primary:sees(node)
    if belief and (belief.pfail or belief.fail) then suspecting = suspecting + 1 end
  end
  return suspecting == 2 and marked == failures[1].peer
end)
claim("*%s* wants to take over, because it has the copy. It waits %s first", function(node, time)
  return node == delays[1].node and node:primary() == deaths[1].node and about(time, delays[1].delay)
end)
claim("*%s* and *%s* voted for *%s*. Now *%s* is a primary and owns the slots, with epoch %s. The higher", function(a, b, candidate, owner, epoch)
  return a == votes[1].node and b == votes[2].node and #votes == 2 and candidate == votes[1].candidate and owner:role() == "primary"
    and owner == the_cluster:owner(0) and owner:epoch() == epoch
end)
claim("It took %s until a node suspected *%s*, %s more until a majority did, and %s more until *%s* was elected.",
  function(silence, dead, spread, election, heir)
    return about(silence, suspicions[1].time - deaths[1].time) and dead == suspicions[1].peer and heir == wins[1].node
      and about(spread, failures[1].time - suspicions[1].time) and about(election, wins[1].time - failures[1].time)
  end)
claim("*%s* learned that *%s* owns the slots with a higher epoch. %* it became a replica of *%s*.", function(old, owner, primary)
  return old == deaths[1].node and old:primary() == owner and primary == owner and owner:epoch() > 3
end)
claim("*%s* had the better copy, so it asked for votes first.", function(node)
  return node == requests[#requests].node and delays[#delays].rank + delays[#delays - 1].rank == 1
end)
claim("*%s* asked for votes at once, and won %s after the FAIL. The first time this took %s.", function(node, time, before)
  local failure = failures[#failures]
  for i = #failures, 1, -1 do
    if failures[i].peer == deaths[#deaths].node then failure = failures[i] end
  end
  return node == wins[#wins].node and delays[#delays].delay == duration "0s" and about(time, wins[#wins].time - failure.time)
    and about(before, wins[1].time - failures[1].time)
end)

answer("Which part of the failover is always shorter in Valkey 9?", function()
  return delays[#delays].delay < delays[1].delay and "the time from FAIL"
end)
answer("How long will the slots of shard A have no owner?", function() return wins[1].time - deaths[1].time > "5s" and "T and" end)
answer("will ask all nodes for their votes. Who will vote?", function()
  return #votes == 2 and votes[1].node:role() == "primary" and votes[2].node:role() == "primary" and "the two living primaries"
end)
answer("still believes that it owns the slots of shard A. Who will own them?", function() return the_cluster:owner(0).name end)
answer("lacks the last 4096 bytes. Who will take over?", function() return the_cluster:owner(0).name end)
