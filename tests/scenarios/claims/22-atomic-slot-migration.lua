-- What lesson 22 says. A sentence about a beat's motion is checked when the next one begins.
local steps, replies = all "atomic_migration", all "request_ended"

local function last(events, name, field, value)
  for i = #events, 1, -1 do
    if events[i].node == find(name) and events[i][field] == value then return events[i] end
  end
end

claim("it would answer `tea`", function()
  return steps[#steps].step == "follows" and steps[#steps].keys == 4 and find "n1":call "GET cart:mia" == "mug"
end)
claim("has caught up", function() return steps[#steps].step == "pauses" and steps[#steps].node == find "n4" end)
claim("claims the slot with the highest epoch", function() return steps[#steps].step == "grants" and the_cluster:owner(1191) == find "n1" end)
claim("now gets MOVED", function() return find "n4":call "GET cart:mia" == "mug" end)
claim("pauses only for the handover", function()
  local pause = last(steps, "n1", "step", "done").time - last(steps, "n1", "step", "pauses").time
  return pause >= "160ms" and pause < "200ms" and find "n4":call "GET cart:mia" == "pot"
end)

answer("which is already copied", function() return replies[#replies].reply == "+OK" and "When n1 has it" end)
answer("crashes during the snapshot", function()
  return last(steps, "n1", "step", "failed").keys == 4 and not find "n1":nodes():find "%[1191" and "Cancels the move"
end)
