-- What lesson 10 says.
local deaths, requests, votes = all "process_exited", all "election_started", all "vote_granted"
local promoted = {}
on("role_changed", function(e)
  if not e.primary then promoted[#promoted + 1] = e end
end)

-- How many of these events came since the last process died.
local function since_death(list)
  local count = 0
  for _, e in ipairs(list) do
    if e.time >= deaths[#deaths].time then count = count + 1 end
  end
  return count
end
local function served()
  for slot = 0, 16383, 128 do
    if not the_cluster:owner(slot) then return false end
  end
  return true
end
-- Who voted last, for whom: as in "n3 and n4 for n5".
local function have_elected(a, b, heir)
  local voters = {}
  for _, e in ipairs(votes) do
    if e.epoch == votes[#votes].epoch then voters[#voters + 1] = e.node end
  end
  return #voters == 2 and heir == votes[#votes].candidate and a ~= b and (a == voters[1] or a == voters[2]) and (b == voters[1] or b == voters[2])
end

claim("%s later nothing has changed. A dead primary is replaced only when a majority of the primaries agrees", function(time)
  return about(time, now() - deaths[1].time) and #requests == 0 and not served()
end)
claim("Only *%s* is left, and replicas have no vote.", function(node)
  return node:role() == "primary" and node:slots() > 0 and find "n1":status() == "dead" and find "n2":status() == "dead"
end)
claim("It got %s and needs two.", function(count) return #requests == 1 and count == #votes end)
claim("*%s* is a primary with slots now, so it has a vote. *%s* and *%s* are two of three primaries, and they elected *%s*.", function(new, a, b, heir)
  return new:role() == "primary" and new == promoted[1].node and have_elected(a, b, heir)
end)
claim("%s after the TAKEOVER all slots were served.", function(time)
  return served() and about(time, now() - "3s" - promoted[1].time)
end)
claim("Two primaries have died again, but one after the other. *%s* had taken the slots of *%s*, so *%s* could vote when *%s* died.",
  function(heir, first, voter, second)
    return first == deaths[#deaths - 1].node and voter == heir and second == deaths[#deaths].node
      and (heir == votes[#votes].node or heir == votes[#votes - 1].node) and heir == the_cluster:owner(0)
  end)
claim("*%s* has replaced *%s*. Now *%s* is dead, too.", function(heir, first, second)
  return heir == the_cluster:owner(0) and first:status() == "dead" and second:status() == "dead" and first ~= second
end)
claim("The replicas asked for votes %s times, and nobody voted.", function(count)
  return count == since_death(requests) and since_death(votes) == 0 and count > 0
end)
claim("*%s* owns the other %s slots.", function(node, count) return node == the_cluster:owner(2) and node:slots() == count end)
claim("*%s* and *%s* elected *%s*. Each primary that owns slots has one vote", have_elected)
claim("The slots of the dead nodes have no owner now.", function() return not served() end)
claim("Yes, after %*.", served)
claim("No. ", function() return not served() end)

answer("Will the cluster recover?", function()
  if not served() then return "no" end
  return #deaths > 4 and "yes" or "yes, both times"
end)
answer("Who will take the slots of *n2*?", function() return the_cluster:owner(8000).name == "n5" and "n5, by an election" end)
answer("Will its replica *n5* be elected?", function() return the_cluster:owner(2).name == "n5" and "yes" end)
