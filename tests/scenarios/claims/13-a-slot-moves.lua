-- What lesson 13 says.
local keys, replies, redirects = all "slot_keys", all "call_replied", all "redirected"
local SLOT = 1179

-- What the node said of its keys in the slot last.
local function keys_at(node)
  for i = #keys, 1, -1 do
    if keys[i].node == node then return keys[i].keys end
  end
  return 0
end
local function last_reply(node)
  for i = #replies, 1, -1 do
    if replies[i].node == node then return replies[i].reply end
  end
end

claim("Slot %s holds %s keys. An operator moves it from *%s* to *%s*.", function(slot, count, from, to)
  return slot == SLOT and from == the_cluster:owner(slot) and to == find "n4" and count == from:call("CLUSTER", "COUNTKEYSINSLOT", slot)
end)
claim("`{cart58}:%*` is at *n4* now. *%s* answers ASK: send this one request to *%s*.", function(node, to)
  return node == the_cluster:owner(SLOT) and last_reply(node) == "-ASK 1179 " .. to.ip .. ":6379" and keys_at(to) == 6
end)
claim("*%s* names *%s*. All keys have moved, but *%s* still owns the slot.", function(asked, named, owner)
  return asked == find "n2" and named == owner and owner == asked:owner(SLOT) and keys_at(owner) == 0
end)
claim("The client *cart* sent %s GETs while the slot moved. It got %s ASK, %s MOVED and no error.", function(gets, asked, moved)
  local ask, move = 0, 0
  for _, e in ipairs(redirects) do
    if e.ask then ask = ask + 1 else move = move + 1 end
  end
  return gets == find "cart".begun and asked == ask and moved == move
end)

answer("How many slots will *n4* own", function() return find "n4":slots() == 0 and "none" end)
answer("What does *n1* answer?", function() return select(2, find "n1":call("SET", "{cart58}:99", "x")):sub(1, 3) .. " n4" end)
answer("Whom does *n2* name?", function()
  return select(2, find "n2":call("GET", "{cart58}:1")):find(find "n1".ip, 1, true) and "n1"
end)
