-- What lesson 20 says.
local replies = all "request_ended"

local function last_reply() return replies[#replies].reply end
local function owner_of(key) return the_cluster:owner(slot_of(key)) end
local function value_of(key) return owner_of(key):call("GET", key) end

claim("together, and *%s* owns both slots.", function(owner)
  return owner == owner_of "user:zoe" and owner == owner_of "cart:zoe" and slot_of "user:zoe" ~= slot_of "cart:zoe"
end)
claim("Resharding can move either slot, as here to *%s*.", function(owner) return owner == owner_of "cart:zoe" and owner ~= owner_of "user:zoe" end)
claim("are both in slot %s.", function(slot) return slot == slot_of "{zoe}:user" and slot == slot_of "{zoe}:cart" end)
claim("The owner, *%s*, writes both keys", function(owner) return owner == owner_of "zoe" end)
claim("slots are checked before anything runs:", function() return value_of "{zoe}:cart" == "tea" end) -- the one before has run
claim("The rule for naming keys", function() -- neither of the two refused transactions has written anything
  return value_of "user:zoe" == "guest" and value_of "cart:zoe" == "cup" and not value_of "cart:mia"
end)
claim("With one tag for each customer, the load still spreads", function()
  return owner_of "mia" == find "n1" and owner_of "ada" == find "n2" and owner_of "zoe" == find "n3"
end)
claim("Every key is in slot %s, so all writes go to *%s*.", function(slot, owner)
  return slot == slot_of "{shop}:cart:1" and owner == the_cluster:owner(slot)
end)
claim("takes two requests.", function() return owner_of "{zoe}:cart" ~= owner_of "stock:mug" end)
claim("That needs a better schema.", function() -- the previous beat: half of the sale
  return value_of "{zoe}:cart" == "mug" and value_of "stock:mug" == "500"
end)

answer("What is the reply?", function() return last_reply():find "^%-CROSSSLOT" and "An error" end)
answer("And the `SET`?", function() return last_reply():find "OK.*ERR" and "It stays" end)
answer("How many nodes share the writes?", function()
  local busy = 0
  for _, each in ipairs(the_cluster:measures { last = "100ms" }.nodes) do busy = busy + (each.operations > 0 and 1 or 0) end
  return busy == 1 and find("web2").errors == 0 and "One, even"
end)
