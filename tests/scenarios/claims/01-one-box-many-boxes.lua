-- What lesson 1 says.
local exits, roles, replies = all "process_exited", all "role_changed", all "request_ended"
local SERVICE_TIME = 17.55e-6 -- of a small request, in seconds (docs/reference/lua.md)

-- The highest throughput of each group of clients, over 50 ms.
local peaks = {}
local function sample()
  for _, name in ipairs { "x5", "x50", "x400" } do
    local exists, crowd = pcall(find, name)
    if exists then
      local before = peaks[name] or { acked = crowd.acked, rate = 0 }
      peaks[name] = { acked = crowd.acked, rate = math.max(before.rate, (crowd.acked - before.acked) * 20) }
    end
  end
end
every("50ms", sample)

---@param text any
---@param unit string
---@param value number
---@param tolerance number
---@return boolean
local function is_near(text, unit, value, tolerance)
  local number = tonumber((tostring(text):gsub(",", ""):match("^([%d.]+)" .. unit .. "$")))
  return number ~= nil and math.abs(number - value) <= tolerance
end

local function keys_of(name) return find(name):call "DBSIZE" end

claim("With 50 clients it never rests", function() return math.abs(peaks.x5.rate * SERVICE_TIME - 0.5) < 0.08 end) -- and with 5, half the time
claim("Its reply takes 400 / %s of a second, or %s:", function(rate, long) -- Little's law
  return is_near(rate, "", peaks.x50.rate, 1500) and peaks.x50.rate * SERVICE_TIME > 0.98 and is_near(long, " ms", 400000 / peaks.x400.rate, 0.6)
end)
claim("But three machines give us three things", function() -- the beat before has measured "the throughput triples"
  return math.abs(peaks.x400.rate / peaks.x50.rate - 3) < 0.15
end)
claim("the two keys in its memory are gone.", function() return keys_of "n2" == 2 and keys_of "n3" == 2 and exits[1].node == find "n1" end)
claim("Six machines handle no more writes than three", function()
  return peaks.x400.rate < 3.1 * peaks.x50.rate and #the_cluster:replicas() == 3
end)
claim("After %s, the others notice", function(time)
  return find("n2"):state() == "fail" and is_near(time, " seconds?", (now() - exits[#exits].time):seconds(), 1)
end)
claim("The shop buys four more", function() -- the beat before: "promote n4"
  local promoted
  for _, e in ipairs(roles) do
    if e.node ~= find "n1" then promoted = e.node end -- n1 has returned as a replica since
  end
  return find "n4" == promoted and find("n4"):role() == "primary" and keys_of "n2" + keys_of "n3" + keys_of "n4" == 6
end)
claim("Until the others notice", function() return find("n3"):state() == "ok" end)

answer("What is the throughput with 400 clients?", function() return math.abs(peaks.x400.rate / peaks.x50.rate - 1) < 0.03 and "The same" end)
answer("What does it get?", function()
  for _, e in ipairs(replies) do
    if e.reply:find "^%-CLUSTERDOWN" then return "An error" end
  end
end)
