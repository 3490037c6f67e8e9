-- What lesson 13 says. A sentence about a beat's motion is checked when the next one begins.
local counts, replies, redirects = all "slot_keys", all "request_ended", all "redirected"
local SLOT = 1191

local function keys_on(name)
  for i = #counts, 1, -1 do
    if counts[i].node == find(name) then return counts[i].keys end
  end
  return 0
end
local function last_reply() return replies[#replies].reply end
local function address(name) return SLOT .. " " .. find(name).ip .. ":6379" end
local function last_redirect()
  for i = #redirects, 1, -1 do
    if redirects[i].node.name == "shop" then return redirects[i] end
  end
end

claim("Mia's cart is in slot %s.", function(slot) return slot == slot_of "cart:mia" and #the_cluster:primaries() == 3 end)
claim("A fourth primary, *%s*, has joined. It owns no slots", function(added) return added == find "n4" and added:slots() == 0 end)
claim("Let's give it slot %s, which holds Mia's cart and three orders.", function(slot)
  return slot == slot_of "cart:mia" and find "n1":call("CLUSTER", "COUNTKEYSINSLOT", slot) == 4
end)
claim("The slot is now split between two nodes.", function() return keys_on "n1" == 2 and keys_on "n4" == 2 end)
claim("asks *%s* by mistake, without %* this order is on *%s*.", function(asked, owner)
  local redirect = "MOVED " .. address(owner.name)
  return asked == find "n4" and select(2, asked:call "GET cart:mia") == redirect and select(2, asked:call "GET order:69553") == redirect
end)
claim("A request for two keys, one on each node", function() -- after the new key
  return last_redirect().ask and keys_on "n1" == 2 and keys_on "n4" == 3
end)
claim("The tool moves the last two keys.", function() return last_reply():find "^%-TRYAGAIN" and keys_on "n1" == 2 end)
claim("Now *%s* replies MOVED", function(old)
  return old == find "n1" and select(2, old:call "GET cart:mia") == "MOVED " .. address "n4"
    and find "n4":info().cluster_my_epoch > old:info().cluster_my_epoch
end)
claim("they kept every key reachable.", function() return not last_redirect().ask and find "cart".errors == 0 and find "cart".asked > 0 end)

answer("which has moved. What is the reply?", function() return last_reply() == "-ASK " .. address "n4" and "Use n4 this time" end)
answer("where is it sent?", function()
  return keys_on "n1" == 0 and select(2, find "n2":call "GET cart:mia") == "MOVED " .. address "n1" and "To n1"
end)
