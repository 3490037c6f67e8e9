-- What lesson 7 says.
local replies, redirects, reads = all "request_ended", all "redirected", all "read_ended"

---@param back integer skips so many
---@return string
local function reply(back) return replies[#replies - back].reply end

---@return integer count the slots for which the shop's map is wrong
local function wrong_slots()
  local shop, count = find "shop", 0
  for slot = 0, 16383 do
    if shop:owner(slot) ~= the_cluster:owner(slot) then count = count + 1 end
  end
  return count
end

claim("`cart:mia` is on *%s*. But", function(owner) return the_cluster:owner(slot_of "cart:mia") == owner end)
claim("The shop asks again at", function()
  local slot = slot_of "cart:mia"
  return reply(0) == ("-MOVED %d %s:6379"):format(slot, the_cluster:owner(slot_of "cart:mia").ip)
end)
claim("It is better to learn everything at once.", function() -- the previous beat: a value at once, and one after a redirect
  return reply(2):find "mug" and reply(1):find "^%-MOVED" and reply(0):find "Mia"
end)
claim("At night a new primary,", function() return #reads > 0 and #redirects == 0 end)
claim("so this wrong entry costs one redirect.", function() return wrong_slots() == 4096 and the_cluster:converged() end)
claim("Now the shop's map is right.", function() return wrong_slots() == 0 and #redirects == 1 and reply(1):find "tea" end)
claim("map still says *%s*, and", function(old) return find "shop":owner(0) == old and the_cluster:owner(0) == find "n5" end)
claim("Reloading costs one redirect in all.", function() return find "web3".moved == 1 end)
claim("fixes only that slot.", function() return find "web2":owner(0) ~= the_cluster:owner(0) end)

answer("for 300 random keys?", function() return about(600 - 300 * find "n2":slots() / 16384) end)
answer("how many redirects?", function() return math.abs(find "web2".moved - 250) < 40 and "About 250" end)
