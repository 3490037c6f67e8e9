-- What lesson 2 says.
local SMALL = 1000000 / 17.55 -- requests a second of a small machine (docs/reference/lua.md)

-- The highest throughput of each group of clients, over 50 ms.
local peaks, last = {}, {}
every("50ms", function()
  for _, name in ipairs { "users1", "users2", "fans1", "fans2", "users4", "users8" } do
    local exists, clients = pcall(find, name)
    if exists then
      peaks[name] = math.max(peaks[name] or 0, (clients.acked - (last[name] or clients.acked)) * 20)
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

local function machine_of(name) return find(name):machine() end

claim("has four **cores**", function() return machine_of("a1").cores == 4 and is_near(peaks.users1, SMALL) end)
claim("and so on one core.", function() return is_near(peaks.users1, machine_of("a1").core_speed * SMALL) end)
claim("handle twice the writes.", function() return is_near(peaks.users8, 2 * peaks.users2) end)
claim("is a **hot key**.", function() return is_near(peaks.users2, 4 * SMALL) and is_near(peaks.users4, 4 * peaks.users1) end)
claim("Only *%s* stores it,", function(owner) return owner == find("s1"):owner(slot_of "stock:tea") end)
claim("gets only 20%%", function() -- and the beat before: "the faster core wins"
  return machine_of("a1").memory == 4 * machine_of("s1").memory and is_near(peaks.fans1, 1.5 * peaks.fans2)
end)
claim("which spread evenly", function() -- the results for the guide
  local large, small = find "shop1", find "shop2"
  return large.failed > 3900 and math.abs(small.failed / large.failed - 0.25) < 0.04 and math.abs(machine_of("a1").price - 4 * machine_of("s1").price) < 0.001
end)
local mix -- a random mix varies, so its throughput is the mean of a whole beat
claim("is at its limit when the total is %s /", function(most)
  mix = { acked = find("mixed").acked, time = now() }
  return is_near(most, SMALL)
end)
claim("No number of nodes gets beyond %s /", function(most)
  return is_near(most, SMALL) and is_near((find("mixed").acked - mix.acked) / (now() - mix.time):seconds(), SMALL / 0.4)
end)

answer("What is the throughput?", function() return is_near(peaks.users1, 85000) and "85,000" end)
answer("all clients write to one key.", function() return is_near(peaks.fans2, 57000) and "57,000" end)
