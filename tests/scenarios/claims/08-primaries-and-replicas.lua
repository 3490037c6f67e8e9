-- What lesson 8 says.
local requests, replies = all "request_sent", all "request_ended"

---The last request that begins with these words and has its reply, with that reply and the time that it took.
---@param words string
---@param back? integer skips so many
---@return table
local function last(words, back)
  for i = #replies, 1, -1 do
    local request = requests[i]
    if request.command:sub(1, #words) == words then
      if (back or 0) == 0 then return { node = request.to, reply = replies[i].reply, took = replies[i].time - request.time } end
      back = back - 1
    end
  end
  return { reply = "" }
end

claim("Mia's cart lives on the primary *%s*. Its replica *%s* holds a copy.", function(primary, replica)
  return primary == the_cluster:owner(slot_of "cart:mia") and replica:primary() == primary and replica:offset() == primary:offset()
end)
claim("Let's draw a timeline", function() -- the previous beat: MOVED before READONLY, and the value after it
  return last("GET", 1).reply:find "^%-MOVED" and last "GET".reply:find "mug" and last "GET".node == find "n4"
end)
claim("A later read that still returns the old value", function()
  return last("GET", 3).reply:find "jam" and last "SET".took < "1ms" and last("GET", 2).node == find "n4"
end)
claim("That cost a round trip to *%s*: %s. Most", function(replica, time)
  return replica:primary() == last "WAIT".node and last "WAIT".reply == ":1" and time == about(last "WAIT".took)
end)
claim("An acknowledged write is lost.", function()
  return last "SET cart:mia honey".reply == "+OK" and the_cluster:owner(slot_of "cart:mia") == find "n4"
    and last "GET".reply:find "spoon" and last("GET", 1).reply:find "spoon"
end)

answer("When does it get its OK?", function() return last "SET cart:mia jam".took < "1ms" and "At once" end)
answer("What is in Mia's cart?", function() return last "GET".reply:find "spoon" and "spoon" end)
