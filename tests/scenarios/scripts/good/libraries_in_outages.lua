-- When each library finds the new primary (protocol.md §12.2). Slot 0, the tag {06S}, belongs to n1.
local function formed() return cluster { primaries = 3, replicas = 1, node_timeout = "2s", formed = true } end

local function shop_of(c, policy, options)
  options = options or {}
  options.policy, options.rate, options.keys = policy, options.rate or 10, options.keys or "{06S}:{1..9}"
  return c:client(options)
end

-- Three clusters lose n1 at the same time: by a crash, by a freeze, and without a reset.
local crashed, frozen, silent = formed(), formed(), formed()
local shops, found = {}, {}
for name, c in pairs { crashed = crashed, frozen = frozen, silent = silent } do
  for _, policy in ipairs { "ioredis", "redis-py", "jedis", "lettuce", "go-redis" } do
    shops[name .. " " .. policy] = shop_of(c, policy)
  end
  shops[name .. " periodic"] = shop_of(c, "lettuce", { refresh_every = "20s" })
  shops[name .. " all slots"] = shop_of(c, "ioredis", { keys = "k:{1..99}", rate = 50 })
end
local static = shop_of(crashed, "lettuce", { refresh = false })
local patient = shop_of(crashed, "go-redis", { attempts = 200, rate = 1 })
wait "5s"
local old = {}
for name, shop in pairs(shops) do old[name] = shop:owner(0) end
crashed[1]:kill()
frozen[1]:freeze()
silent[1]:power_off()
local start = now()
every("250ms", function()
  for name, shop in pairs(shops) do
    if not found[name] and shop:owner(0) ~= old[name] then found[name] = now() - start end
  end
end)

wait "30s"
expect(shops["crashed go-redis"].under_way < 5, "after 20 failed attempts go-redis fails without dialing")
local stalled = shops["frozen go-redis"]
expect(stalled.failed > 50 and stalled.under_way > 190, "each command has 4 timeouts of its own")
local lettuce = shops["crashed lettuce"]
local queued = lettuce.under_way
expect(lettuce.failed == 0 and queued > 80, "Lettuce keeps %d commands for the dead node", queued)
wait "60s"
expect(lettuce.failed == queued and lettuce.unknown == 0, "they time out, and were never sent")

for name, range in pairs {
  ["crashed ioredis"] = { 2, 6 }, ["crashed redis-py"] = { 2, 7 }, ["crashed jedis"] = { 2, 7 },
  ["crashed lettuce"] = { 8, 10 }, -- at its first reconnect that is 5 s later than the previous refresh
  ["crashed go-redis"] = { 55, 56 }, ["frozen go-redis"] = { 55, 61 }, ["silent go-redis"] = { 55, 61 },
  ["frozen jedis"] = { 4, 8 }, ["silent jedis"] = { 4, 8 },
  ["frozen periodic"] = { 75, 76 }, ["silent periodic"] = { 25, 26 }, -- Lettuce waits for every node
  ["frozen all slots"] = { 2, 8 }, ["silent all slots"] = { 2, 8 }, -- CLUSTERDOWN from the other shards
} do
  local seconds = found[name] and found[name]:seconds() or -1
  expect(seconds >= range[1] and seconds <= range[2], "%s: after %.2f s", name, seconds)
end
for _, policy in ipairs { "ioredis", "redis-py", "lettuce" } do
  expect(not found["frozen " .. policy] and not found["silent " .. policy], "nothing makes %s refresh", policy)
end
expect(shops["silent all slots"].under_way < 3, "ioredis closes the connection to a node that has left the map")
expect(static:owner(0) == crashed[1] and static.refreshes == 1, "without refresh, Lettuce never recovers")
expect(patient.failed == 0 and patient.under_way == 0, "attempts can exceed the library's default")
for _, shop in pairs(shops) do shop:stop() end

-- Lettuce sends its queue when the node returns.
local single = cluster { primaries = 3, replicas = 0, node_timeout = "15s", formed = true }
local reader = shop_of(single, "lettuce", { mix = { get = 1 } })
wait "1s"
single[1]:kill()
wait "6s"
single[1]:restart() -- it answers CLUSTERDOWN for 2 s, which ends before the next reconnect
wait "4s"
expect(reader.failed == 0 and reader.under_way <= 1 and reader.slowest > "8s", "the slowest took %s", reader.slowest)
