-- What lesson 20 says.
local replies = all "call_replied"

claim("The key `user:1001` is in slot %s, and `user:1002` is in slot %s. *%s* owns both slots.", function(first, second, owner)
  return first == slot_of "user:1001" and second == slot_of "user:1002" and owner == the_cluster:owner(first) and owner == the_cluster:owner(second)
end)
claim("They are in different slots, so none of the commands ran.", function()
  return replies[#replies].reply:find "CROSSSLOT" and slot_of "user:1001" ~= slot_of "user:1002"
end)
claim("%s of %s commands were refused, because the keys of a trip were in different slots.", function(refused, trips)
  local count = 0
  for i = #replies - 199, #replies do
    if replies[i].reply:find "CROSSSLOT" then count = count + 1 end
  end
  return refused == count and trips == 200
end)
claim("All keys are in slot %s now, so *%s* did all the work", function(slot, node)
  return slot == slot_of "{app}" and node == the_cluster:owner(slot)
end)
claim("An operator moves slot %s from *%s* to *%s*.", function(slot, from, to)
  return slot == slot_of "{trip:42}" and from == the_cluster:owner(slot) and to == find "n3"
end)
claim("Now *%s* has both keys and owns the slot, so it answers the command.", function(node)
  return node == the_cluster:owner(slot_of "{trip:42}") and replies[#replies].node == node and not replies[#replies].reply:find "^%-"
end)

-- What happened is the last reply of the quiz.
answer("What happens", function()
  local reply = replies[#replies].reply
  return reply:match "^%-(%u+)" or "it is done"
end)
answer("Which part of the key `foo{bar}{zap}` decides", function() return select(2, slot_of "foo{bar}{zap}") end)
answer("Which part of the key `foo{}{bar}` decides", function()
  return select(2, slot_of "foo{}{bar}") == "foo{}{bar}" and "all of it"
end)
answer("Which part of the key `foo{{bar}}zap` decides", function() return select(2, slot_of "foo{{bar}}zap") end)
answer("A client asks *n2* for both. What does it get?", function() return replies[#replies].reply:match "^%-(%u+)" end)
