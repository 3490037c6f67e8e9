-- cluster { keys = { count, memory } }: limits, eviction and durations follow from the size of the initial keys.
local MB, GB = 1 << 20, 1 << 30

local function info(node, field) return tonumber(node:call("INFO"):match("\n" .. field .. ":(%d+)")) end
local function is_near(value, wanted, share) return math.abs(value - wanted) <= wanted * share end
local function reshard_ms(c) return c:reshard { from = c[1], to = c[2], slots = 100 }.took:ms() end

-- The memory is real in every version, on primaries and replicas. Few keys are not scaled.
for name, profile in pairs { a = "redis-7.0", b = "redis-8.6", c = "valkey-9.1" } do
  local c = cluster { name = name, profile = profile, replicas = 1,
    keys = { count = 3000, memory = "300MB", overhead = "9MB" } }
  expect(c[1]:call "DBSIZE" + c[2]:call "DBSIZE" + c[3]:call "DBSIZE" == 3000, "%s has each of its keys", profile)
  expect(is_near(info(c[1], "used_memory"), 109 * MB, 0.002), "%s counts the keys and the overhead", profile)
  expect(info(c:replicas_of(c[1])[1], "used_memory") == info(c[1], "used_memory"), "so does its replica")
end

-- A measured node has its memory even if that is too little for a table in each slot. Real servers took these bytes for 4,000 keys.
for name, measured in pairs { ["redis-8.6"] = 10552000, ["redis-8.8"] = 732000, ["redis-8.12"] = 732000 } do
  local prefix = "few" .. name:match "%d+$" .. "n"
  local c = cluster { name = prefix, profile = name,
    keys = { [prefix .. 1] = { count = 4500, memory = measured, overhead = "3MB", slots = { { 0, 5460, 4500, measured } } },
      [prefix .. 2] = 4000 } }
  expect(is_near(info(c[1], "used_memory"), 3 * MB + measured, 0.01), "%s has the measured memory", name)
  expect(is_near(info(c[2], "used_memory") - info(c[3], "used_memory"), measured, 0.3), "%s has tables of the real size", name)
end

-- A scale model takes as long as the cluster that it represents, and as long as its forecast says.
local size = { count = 400000, memory = 400000 * 500 }
local whole = cluster { name = "w", keys = { w1 = size } }
local model = cluster { name = "m", keys = { m1 = size, m3 = size } }
expect(model[1]:call "DBSIZE" < 33000, "the model has few keys")
local plan = model:reshard { from = model[1], to = model[2], slots = 100, plan = true }
expect(is_near(plan.keys, 7325, 0.01), "the forecast counts real keys: %d", plan.keys)
local wanted, got = reshard_ms(whole), reshard_ms(model)
expect(is_near(got, wanted, 0.05), "all keys take %.0f ms, and the model %.0f ms", wanted, got)
expect(is_near(got, plan.takes:ms(), 0.05), "the forecast was %s", plan.takes)

-- Placeholders take as long to migrate as stored values of that size. From here on, the whole network is slow.
local slow = { bandwidth = "10MB" }
local stored = cluster { name = "s", formed = true, link = slow }
local sized = cluster { name = "p", keys = { p1 = { count = 5461, memory = 5461 * 100080 } } }
local value, filled = {}, {}
for i = 1, 100000 do value[i] = string.char(math.random(0, 255)) end
value = table.concat(value)
for number = 1, 200000 do
  local slot = slot_of("k" .. number)
  if slot < 100 and not filled[slot] then filled[slot] = stored[1]:call("SET", "k" .. number, value) end
end
wanted, got = reshard_ms(stored), reshard_ms(sized)
expect(wanted > 950 and is_near(got, wanted, 0.05), "10 MB move in %.0f ms, placeholders in %.0f ms", wanted, got)

-- A full synchronization sends 1 GB at 10 MB/s, which is longer than repl-timeout, and then loads it.
local synced = cluster { name = "f", replicas = 1, keys = { f1 = { count = 10000, memory = "1GB" } } }
local replica, start = synced:replicas_of(synced[1])[1], now()
replica:restart { delete_data = true }
wait_until(function() return replica:call "DBSIZE" == 10000 end, "200s")
local took = (now() - start):seconds()
expect(took > 110 and took < 130, "the synchronization takes %.0f s", took)
expect(info(synced[1], "sync_full") == 1 and info(replica, "used_memory") > GB, "it succeeds at once")

-- A volatile policy evicts only the share of the data that has an expiry.
local cache = cluster { name = "e", maxmemory_policy = "volatile-lru",
  keys = { e1 = { count = 1000, memory = "100MB", expiring = 300 } } }
cache[1]:call "CONFIG SET maxmemory 82mb"
expect(cache[1]:call "SET {06S} 1" == "OK" and is_near(info(cache[1], "evicted_keys"), 195, 0.02), "a fifth is evicted")
cache[1]:call "CONFIG SET maxmemory 62mb"
expect(not cache[1]:call "SET {06S} 2" and info(cache[1], "evicted_keys") == 300, "keys without an expiry stay")

local function refused(name, keys, part)
  local ok, why = pcall(cluster, { name = name, keys = keys })
  expect(not ok and tostring(why):find(part, 1, true), "refused with \"%s\": %s", part, why)
end
refused("g", { count = 10, memory = "5TB" }, "keys: memory must be from 320 bytes to 4 TB")
refused("h", { count = 1000, memory = "1kb" }, "keys: memory must be from 32000 bytes")
refused("i", { memory = "1GB" }, "keys: count must be an integer")
refused("j", { j1 = { count = 5, memory = "1MB", expiring = 6 } }, "j1: expiring must be an integer from 0 to 5")
refused("k", { count = 5, memory = "1MB", size = 1 }, "unknown option")
