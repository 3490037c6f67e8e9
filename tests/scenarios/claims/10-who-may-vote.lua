-- What lesson 10 says. Its cards are played by tests/scenarios/tries.
local crashes, failures, requests = all "process_exited", all "failed", all "election_started"
local votes, wins, replies = all "vote_granted", all "election_won", all "request_ended"
local states = all "self_state"

local function is_down(node) return node:status() == "dead" end
local function is_voter(node) return node:role() == "primary" and node:slots() > 0 end
local function voter_count() return find("n3"):info().cluster_size end
local function is_serving() return #the_cluster:primaries() == 3 and select(2, the_cluster:states()) == 0 end

-- Whether exactly these two have voted in the last election, and this node has won it.
local function have_elected(a, b, winner)
  local voters = {}
  for _, e in ipairs(votes) do
    if e.epoch == wins[#wins].epoch then voters[#voters + 1] = e.node end
  end
  return winner == wins[#wins].node and #voters == 2 and (voters[1] == a and voters[2] == b or voters[1] == b and voters[2] == a)
end

claim("*%s* even refuses its own key", function(node)
  wait "10ms"
  local reply = replies[#replies]
  return #wins == 0 and reply.to == node and reply.reply:find "CLUSTERDOWN"
end)
claim("*%s* suspects *n1*, but FAIL takes reports from two primaries.", function(node)
  return not is_down(node) and node:sees(find "n1").pfail and #failures == 0 and #requests == 0
end)
claim("an agreed list of voters: the slot owners.", function() return #the_cluster:running() == 4 and #the_cluster:primaries() == 1 end)
claim("*%s* and *%s* still own slots, so they count too.", function(a, b)
  local observer = find "n3"
  return a ~= b and is_down(a) and is_down(b) and observer:sees(a).slots > 0 and observer:sees(b).slots > 0 and voter_count() == 3
end)
claim("and only *%s* crashes. Two of three voters are a quorum: watch *%s* and *%s* elect", function(crashed, a, b)
  return is_down(crashed) and #the_cluster:running() == 5 and a ~= b and is_voter(a) and is_voter(b)
end)
claim("watch *%s* and *%s* elect *%s*.", function(a, b, winner)
  wait_until(function() return wins[1] end, "60s")
  return have_elected(a, b, winner)
end)
claim("The same two nodes are down as before, but their votes moved with their slots.", function()
  return is_down(crashes[1].node) and is_down(crashes[2].node) and voter_count() == 3 and is_serving()
end)
claim("and add the primary *%s*. It owns no slots, so it is no voter", function(node)
  return #the_cluster:running() == 8 and node:role() == "primary" and find("n3"):sees(node).slots == 0 and voter_count() == 3
end)
claim("With a few slots, *%s* is a voter.", function(node)
  wait_until(function() return voter_count() == 4 end, "10s")
  return is_voter(node) and node:slots() < 1000 and voter_count() == 4
end)
claim("It takes five voters", function() return states[#states].size == 5 end)

answer("Which slots are served", function() return the_cluster:states() == 0 and "None" end)
answer("Who can vote for its replica", function() return is_serving() and have_elected(find "n3", find "n4", find "n5") and "n3 and n4" end)
