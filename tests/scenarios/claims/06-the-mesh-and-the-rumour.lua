-- What lesson 6 says.
local additions, slot_news, commands = all "peer_added", all "peer_slots", all "call_sent"

---The times at which the nodes have last had such news of a node; its own is the first for slots.
---@param events table[]
---@param subject Node
---@return Duration[]
local function heard_of(events, subject)
  local times, seen = {}, {}
  for i = #events, 1, -1 do
    local event = events[i]
    if event.peer == subject and not seen[event.node] and (events == slot_news or event.node ~= subject) then
      seen[event.node] = true
      table.insert(times, 1, event.time)
    end
  end
  return times
end

---@param text string as a speaker says it
---@param times Duration[]
---@return boolean
local function is_span(text, times) return #times == #the_cluster and text == about(times[#times] - times[1]) end

claim("So how do these %s new nodes find out", function(count) return count == #the_cluster and the_cluster:links() == 0 end)
claim("Every pair now has a **link**", function()
  return the_cluster:links() == #the_cluster * (#the_cluster - 1) and #commands == #the_cluster - 1
end)
claim("We send %s MEETs, in a chain", function(count) return count == #the_cluster - 1 end)
claim("We have shared out all but a few slots.", function() return the_cluster[1]:info().cluster_slots_assigned == 16375 end)
claim("*%s* told them one by one, and the last had to wait %s. Until", function(owner, time)
  return the_cluster:owner(16375) == owner and is_span(time, heard_of(slot_news, owner))
end)
claim("until the **node timeout**: %s.", function(time)
  return time == about(the_cluster[1]:call "CONFIG GET cluster-node-timeout"[2] .. "ms")
end)
claim("Each node that has heard of *%s* may name it", function(new) return #heard_of(additions, new) == 1 and find "n1":sees(new) end)
claim("It took %s until everyone knew of *%s*.", function(time, new) return is_span(time, heard_of(additions, new)) end)
claim("with *%s* about to meet", function(new) return new:info().cluster_known_nodes == 1 and not find "n1":sees(new) end)

answer("How many pairs of nodes end up connected?", function() return "All " .. the_cluster:links() // 2 end)
answer("When do the others find out?", function() -- not at once, and no client has asked
  local times = heard_of(slot_news, find "n1")
  return #times == #the_cluster and times[#times] - times[2] > "10ms" and "At n1's next heartbeat"
end)
