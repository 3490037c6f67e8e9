-- What lesson 19 says.
local failures, cleared = all "failed", all "cleared"
local CAPACITY = 1000000 / 17.55 -- requests a second of one primary (docs/reference/clients.md)

-- The highest and the latest throughput of each group of clients, over 20 ms.
local peaks, latest, last = {}, {}, {}
every("20ms", function()
  for _, name in ipairs { "crowd3", "crowd6", "crowd12", "fans" } do
    local exists, clients = pcall(find, name)
    if exists then
      latest[name] = (clients.acked - (last[name] or clients.acked)) * 50
      peaks[name] = math.max(peaks[name] or 0, latest[name])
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

local function owner_of(key) return find("n1"):owner(slot_of(key)) end

claim("All three are at their limit, %s writes a second each.", function(rate) return is_near(rate, peaks.crowd3 / 3) and is_near(rate, CAPACITY) end)
claim("twice as many primaries handle twice as many writes.", function()
  return is_near(peaks.crowd6, 2 * peaks.crowd3) and is_near(peaks.crowd12, 2 * peaks.crowd6)
end)
claim("$%s an hour for each machine.", function(price) return price == find("n1"):machine().price end)
claim("Twelve primaries handle %s writes a second.", function(rate) return is_near(rate, peaks.crowd12) end)
claim("*%s* gets that 30%% and a twelfth of the rest, 36%% in all. It can handle only %s a second, which is 36%% of %s.", function(owner, most, total)
  return owner == owner_of "product:1" and is_near(most, CAPACITY) and is_near(total, CAPACITY / 0.36)
end)
claim("Its keys share a hash tag, so *%s* gets all its requests.", function(owner) return owner == owner_of "report" end)
claim("rises from %s to %s.", function(before, after)
  local visitors = find "visitors"
  return about(before, visitors.p50) and tostring(after):find "^9 ms$" and about(after, visitors.p99) and visitors.p50 < duration "0.25ms"
end)
claim("*%s* answered no heartbeats, so the others marked it as FAIL.", function(blocked)
  return blocked == failures[1].peer and find("n12"):state() == "fail" and find("shop").clusterdown > 0
end)
claim("*%s* stays marked as FAIL for at least two node timeouts", function(blocked)
  return blocked == cleared[1].peer and cleared[1].time - failures[1].time >= duration "10s"
end)
claim("so queues build up as the utilisation nears 100%%", function() return find("steady95").p99 > find("steady60").p99 * 1.5 end)
claim("not %s writes a second for each primary, but %s. That also", function(most, planned)
  return is_near(most, CAPACITY) and is_near(planned, 0.6 * CAPACITY)
end)

answer("What is the throughput now?", function() return math.abs(latest.fans / peaks.crowd12 - 0.25) < 0.04 and "About a quarter" end)
answer("Who notices?", function() return find("shop").clusterdown > 50 and "Everyone" end)
