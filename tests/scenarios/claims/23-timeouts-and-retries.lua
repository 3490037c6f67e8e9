-- What lesson 23 says.
local requests, replies = all "request_sent", all "request_ended"

---The replies to a command so far.
---@param command string
---@return string[]
local function replies_to(command)
  local calls, found = {}, {}
  for _, request in ipairs(requests) do calls[request.call] = request.command == command end
  for _, each in ipairs(replies) do found[#found + 1] = calls[each.call] and each.reply or nil end
  return found
end

claim("What if the shop computes", function() return replies_to "DECR mugs"[6] == ":497" end) -- the previous beat
claim("To recognise a repeat,", function() -- the previous beat
  return replies_to "DECR mugs"[10] == ":498" and replies_to "SET mugs 499"[4] == "+OK"
end)
claim("look the same to it.", function()
  local found = replies_to "DECR mugs"
  return found[2] == found[3] and not found[3]:find "^:"
end)

answer("What does *n1* do?", function() return find "n1":call "GET mugs" == "499" and "Runs it once" end)
answer("The stock?", function() return replies_to "DECR mugs"[6]:sub(2) end)
