-- What lesson 2 says.
local SMALL = 1000000 / 17.55 -- a write takes a core 17.55 us
local peaks, last = {}, {}    -- a client -> the most writes in 100 ms, as writes a second
every("100ms", function()
  for _, name in ipairs { "users1", "users2", "fans1", "fans2" } do
    local there, crowd = pcall(find, name)
    if there then
      peaks[name] = math.max(peaks[name] or 0, (crowd.acked - (last[name] or crowd.acked)) * 10)
      last[name] = crowd.acked
    end
  end
end)

-- "57,000" is this number, give or take.
local function is_near(text, number)
  local count = tonumber((tostring(text):gsub(",", "")))
  return count ~= nil and count > number * 0.96 and count < number * 1.04
end
-- What machines with names such as s1 cost an hour.
local function price_of(names)
  local sum = 0
  for _, name in ipairs(names) do sum = sum + find(name):machine().price end
  return sum
end

claim("It executes %s writes a second, and has no time left.", function(count) return is_near(count, peaks.users1) and is_near(count, SMALL) end)
claim("Each core is %s times as fast as the core of the small machine.", function(speed) return speed == find "a1":machine().core_speed end)
claim("It executes %s a second. One thread executes all commands", function(count) return is_near(count, peaks.users1) and is_near(count, 1.5 * SMALL) end)
claim("Together they execute %s writes a second.", function(count) return is_near(count, peaks.users2) and is_near(count, 4 * SMALL) end)
claim("The large machine costs %s an hour, the %s small ones cost %s.", function(large, count, small)
  return large == price_of { "a1" } and count == 4 and math.abs(small - price_of { "s1", "s2", "s3", "s4" }) < 0.001
end)
claim("They execute %s writes a second. A key has one owner, so *%s* does all the work.", function(count, owner)
  return is_near(count, peaks.fans2) and owner:owner(slot_of "product:1") == owner and find "s2":owner(slot_of "product:1") == owner
end)
claim("The large machine executes %s writes a second to this key.", function(count) return is_near(count, peaks.fans1) and is_near(count, 1.5 * SMALL) end)
claim("%s requests failed on the large machine, and %s on the small ones.", function(large, small)
  return large == find "shop1".failed and small == find "shop2".failed and large > 2 * small
end)

answer("How many writes a second will the larger machine execute?", function() return peaks.users1 < 2 * SMALL and "85,000" end)
answer("small machines execute?", function() return is_near(peaks.fans2, SMALL) and "57,000" end)
