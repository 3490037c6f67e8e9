-- What lesson 19 says.
local failures, states = all "failed", all "self_state"
local began -- the long command
local peaks = {} -- a client, or the crowd of so many primaries -> the most operations in 100 ms, as operations a second
local calm, lost -- of the shop: the slowest of 100 before the report came; what had failed before the long command
local last = {}
local function look(name, of)
  local there, client = pcall(find, name)
  if not there then return end
  local done = client.acked + client.answered
  peaks[of] = math.max(peaks[of] or 0, (done - (last[name] or done)) * 10)
  last[name] = done
end
every("100ms", function()
  look("crowd", #the_cluster:primaries())
  look("fans", "fans")
  if pcall(find, "shop") and not pcall(find, "report") then calm = find "shop".p99 end
end)
on("call_sent", function(e)
  if e.command:find "SLEEP" then began, lost = e.time, find "shop".failed end
end)

-- "171,000" is this number, give or take.
local function is_near(text, number)
  local count = tonumber((tostring(text):gsub(",", "")))
  return count ~= nil and count > number * 0.95 and count < number * 1.05
end
local function star() return the_cluster:owner(slot_of "product:1") end

claim("2,000 clients write without a pause. The three primaries execute %s writes a second.", function(count) return is_near(count, peaks[3]) end)
claim("Six primaries execute %s writes a second.", function(count) return is_near(count, peaks[6]) end)
claim("Twelve primaries execute %s writes a second: four times as many as three.", function(count)
  return is_near(count, peaks[12]) and is_near(count, 4 * peaks[3])
end)
claim("Twelve machines cost %s an hour.", function(price) return price == the_cluster:cost().hour end)
claim("Now it executes only %s requests a second. *%s* owns the key, and answers %s of them.", function(all_of_them, owner, own)
  return is_near(all_of_them, peaks.fans) and owner == star() and is_near(own, peaks[3] / 3)
end)
claim("*%s* has no time left.", function(owner) return owner == star() end)
claim("But the braces put all keys of the report into one slot, on *%s*.", function(owner) return owner == the_cluster:owner(slot_of "report") end)
claim("Before, the slowest of 100 requests of the shop took %s. Now it takes %s.", function(before, slow)
  return about(slow, find "shop":measures { last = "4s" }.p99) and about(before, calm)
end)
claim("Such a request waits at *%s*, which is busy with the report.", function(node) return node == the_cluster:owner(slot_of "report") end)
claim("*%s* did not answer the other nodes, so they marked it as FAIL. After %s the cluster refused all requests.", function(node, time)
  for _, state in ipairs(states) do
    if state.time > began and state.state == "fail" then return node == failures[1].peer and about(time, state.time - began) end
  end
end)
claim("The cluster serves again. %s requests of the shop have failed.", function(count) return count == find "shop".failed - lost end)
claim("%s of 3000 carts are left.", function(count)
  local others = 0
  for i = 1, 3000 do
    if the_cluster:owner(slot_of("cart:" .. i)) ~= find "n1" then others = others + 1 end
  end
  return count == others
end)
claim("One primary executes %s writes a second.", function(count) return is_near(count, peaks[3] / 3) end)
-- A write takes 17.55 us.
claim("For 1 million writes a second we need %s primaries and as many replicas. They cost %s an hour.", function(primaries, price)
  return primaries == math.ceil(1000000 * 17.55e-6 / 0.6) and math.abs(price - 2 * primaries * 0.4) < 0.01
end)

answer("How many requests a second will the cluster execute now?", function() return is_near(peaks.fans, peaks[12] * 0.235) and "a quarter" end)
answer("Who will notice?", function() return states[#states].state == "fail" and "everybody" end)
answer("What will be gone?", function() return find "n1":call "DBSIZE" == 0 and find "n2":call "DBSIZE" > 0 and "all keys on n1" end)
