-- Each process orders its hash tables by its own seed (protocol.md §1.10). A scan reads half of the elements from a primary, and the rest
-- from another process. Keys with {06S} are in slot 0.
local COUNT = 1000
local fills = {
  SCAN = "redis.call('SET', KEYS[1] .. i, 1)",
  SSCAN = "redis.call('SADD', KEYS[1], 'm' .. i)",
  HSCAN = "redis.call('HSET', KEYS[1], 'm' .. i, 1)",
  ZSCAN = "redis.call('ZADD', KEYS[1], i, 'm' .. i)",
}

local function fill(node, command, first, last)
  node:call("EVAL", string.format("for i = %d, %d do %s end", first, last, fills[command]), 1, "{06S}" .. command)
end

-- Returns the numbers of seen and of repeated elements, and the set of them. `halfway` returns the connection for the rest.
local function scan(conn, command, halfway)
  local seen, count, repeated, cursor = {}, 0, 0, command == "CLUSTERSCAN" and "0-{06S}-0" or "0"
  local is_of_keys = command == "SCAN" or command == "CLUSTERSCAN"
  repeat
    local reply = is_of_keys and conn:call(command, cursor, "COUNT", 20) or conn:call(command, "{06S}" .. command, cursor, "COUNT", 20)
    cursor = reply[1]
    for i = 1, #reply[2], (command == "HSCAN" or command == "ZSCAN") and 2 or 1 do
      local name = reply[2][i]
      if seen[name] then repeated = repeated + 1 else seen[name], count = true, count + 1 end
    end
    if halfway and count >= COUNT // 2 then conn, halfway = halfway(), nil end
  until cursor == "0" or command == "CLUSTERSCAN" and cursor:find "^0%-"
  return count, repeated, seen
end

local function start(options)
  options.primaries, options.replicas, options.formed = 3, 1, true
  local c = cluster(options)
  wait "100ms"
  local replica = c:replicas_of(c[1])[1]:connect()
  replica:call "READONLY"
  return c[1], function() return replica end
end

for _, profile in ipairs { "redis-7.0", "redis-8.6", "valkey-9.1" } do
  step(profile .. ": a cursor is valid only in its process")
  local primary, replica = start { profile = profile }
  for _, command in ipairs { "SCAN", "SSCAN", "HSCAN", "ZSCAN" } do
    fill(primary, command, 1, COUNT)
    wait "10ms"
    local count, repeated = scan(primary, command)
    expect(count == COUNT and repeated == 0, "%s on one process: %d seen, %d repeated", command, count, repeated)
    count, repeated = scan(primary, command, replica)
    expect(count > 650 and count < 850 and repeated > 150, "%s on two: %d seen, %d repeated", command, count, repeated)
  end
  for _, line in ipairs { "KEYS *", "SMEMBERS {06S}SSCAN", "HKEYS {06S}HSCAN" } do
    expect(table.concat(primary:call(line), " ") ~= table.concat(replica():call(line), " "), "the order of %s differs", line)
  end

  step(profile .. ": a compact value is returned whole for any cursor")
  primary:call "ZADD {06S}small 2 b 1 a"
  local reply = primary:call "ZSCAN {06S}small 7 COUNT 1"
  expect(reply[1] == "0" and table.concat(reply[2], " ") == "a 1 b 2", "ZSCAN gives %s", table.concat(reply[2], " "))

  step(profile .. ": with a table for each slot, only the current slot is affected")
  primary, replica = start { profile = profile, keys = 3 * COUNT }
  local count = scan(primary, "SCAN", replica)
  expect(profile == "redis-7.0" and count < 850 or profile ~= "redis-7.0" and count >= COUNT - 2, "%d keys seen", count)
end

step "a restarted process has another order"
do
  local primary = start {}
  fill(primary, "SSCAN", 1, COUNT)
  local count = scan(primary, "SSCAN", function()
    primary:call "SAVE"
    primary:restart()
    wait "3s"
    return primary
  end)
  expect(count > 650 and count < 850, "%d members seen", count)
end

step "a table that grows or shrinks during a scan loses no element"
do
  local primary = start {}
  local function misses(change)
    local _, _, seen = scan(primary, "SSCAN", function()
      change()
      return primary
    end)
    local missed = 0
    for i = 1, 100 do missed = missed + (seen["m" .. i] and 0 or 1) end
    return missed
  end
  fill(primary, "SSCAN", 1, COUNT)
  expect(misses(function() fill(primary, "SSCAN", COUNT + 1, 3 * COUNT) end) == 0, "it grows")
  local shrink = "for i = 101, 3000 do redis.call('SREM', KEYS[1], 'm' .. i) end"
  expect(misses(function() primary:call("EVAL", shrink, 1, "{06S}SSCAN") end) == 0, "it shrinks")
end

step "Valkey: CLUSTERSCAN repeats a slot, and hash-seed makes all cursors portable"
for _, conf in ipairs { "", "hash-seed shared" } do
  local primary, replica = start { profile = "valkey-9.1", conf = conf }
  fill(primary, "SCAN", 1, COUNT)
  wait "10ms"
  local count, repeated = scan(primary, "CLUSTERSCAN", replica)
  expect(count == COUNT and (repeated == 0) == (conf ~= ""), "CLUSTERSCAN: %d seen, %d repeated", count, repeated)
  fill(primary, "HSCAN", 1, COUNT)
  wait "10ms"
  expect((scan(primary, "HSCAN", replica) == COUNT) == (conf ~= ""), "HSCAN is complete only with hash-seed")
end
