-- What lesson 19 says.
local CAPACITY = 1000000 / 17.55 -- requests a second of one primary (docs/reference/lua.md)

-- The highest throughput of each group of clients, over 20 ms.
local peaks, last = {}, {}
every("20ms", function()
  for _, name in ipairs { "crowd3", "even", "skewed" } do
    local exists, clients = pcall(find, name)
    if exists then
      local rate = (clients.acked - (last[name] or clients.acked)) * 50
      peaks[name] = math.max(peaks[name] or 0, rate)
      last[name] = clients.acked
    end
  end
end)

---@param text any such as "57,000"
---@param value number
---@return boolean
local function is_near(text, value)
  local number = tonumber((tostring(text):gsub(",", "")))
  return number ~= nil and math.abs(number / value - 1) < 0.04
end

local replies = all "request_ended"

-- For how many seconds a node has acknowledged single writes without a pause.
local function busy_period(node)
  local total, previous = 0, 0
  for _, e in ipairs(replies) do
    if e.to == node and e.reply:find "OK" then
      local gap = e.time:seconds() - previous
      total, previous = total + (gap < 1.05 / CAPACITY and gap or 0), e.time:seconds()
    end
  end
  return total
end

local function owner_of(key) return find("n1"):owner(slot_of(key)) end

claim("Each node gets %s and could execute %s: a **utilisation** of %s.", function(each, most, share)
  return is_near(each, 40000) and is_near(most, CAPACITY) and is_near(most, peaks.crowd3 / 3) and share == "70%"
end)
claim("Random traffic is full of bursts,", function() return find("steady99").p99 > find("steady60").p99 * 2 end)
claim("but no longer at 95", function() return find("steady90").p99 < duration "0.5ms" and find("steady95").p99 > duration "0.5ms" end)
claim("must therefore stay below %s%% / 1.5 = %s%%.", function(peak, usual) return peak == 1.5 * usual end)
claim("moves a quarter of the slots to it.", function() return find("n4"):slots() == 4096 and find("n1"):slots() == 4096 end)
claim("so *%s* is overloaded. The average is %s.", function(owner, mean)
  return mean == "79%" and owner == owner_of "likes:1" and peaks.even > 175000 and find("even").p99 < duration "2ms"
end)
claim("the p99 misses our goal by far.", function() return find("skewed").p99 > duration "50ms" and peaks.skewed < peaks.even end)
claim("with equal slots, we need eight.", function() return math.ceil(150000 / (0.9 * CAPACITY - 30000)) == 8 end)
claim("then four suffice.", function() return math.max(30000, 180000 / 4) < 0.9 * peaks.crowd3 / 3 end)

answer("What does the latency do?", function() return find("extra").p99 > duration "10ms" and "It keeps rising" end)
answer("How long does its queue last?", function()
  local n1, n2 = busy_period(find "n1"), busy_period(find "n2")
  return ("%.0f times as long"):format(n2 / n1)
end)
answer("What does it do now?", function() return find("skewed").p50 < find("even").p50 * 1.25 and "It barely moves" end)
