-- Clients with the habits of real libraries, side by side; and what a workload can do.
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s" }
c:create()
wait "10s"

-- A slot moves; everybody learns of it in another way.
local shops = {}
for _, policy in ipairs { "plain", "redis-cli", "ioredis", "redis-py", "jedis", "lettuce", "go-redis" } do
  shops[policy] = c:client { policy = policy, rate = 20, keys = "{06S}" .. policy .. ":{1..100}" }
end
wait "1s"
local before = {}
for policy, shop in pairs(shops) do before[policy] = shop.refreshes end
c:move_slot(0, c.n2)
wait "3s"
for policy, shop in pairs(shops) do
  expect(shop.failed == 0 and shop.acked > 70, "%s: %d writes, none has failed", policy, shop.acked)
  expect(shop:owner(0) == c.n2, "%s knows the new owner", policy)
  expect((shop.refreshes > before[policy]) == (policy ~= "redis-cli" and policy ~= "redis-py"),
    "%s has asked for %d new maps", policy, shop.refreshes - before[policy])
  shop:stop()
end
expect(shops["redis-cli"]:owner(16383) == c.n2, "redis-cli has no map: all goes to the node where it is")

-- Reads from replicas.
local reader = c:client { policy = "redis-py", reads = "replicas", rate = 200, mix = { get = 1 } }
local reads = 0
for _, node in ipairs(c:replicas()) do reads = reads - tonumber(node:call("INFO", "commandstats"):match "cmdstat_get:calls=(%d+)" or 0) end
wait "1s"
reader:stop()
wait "100ms"
for _, node in ipairs(c:replicas()) do reads = reads + tonumber(node:call("INFO", "commandstats"):match "cmdstat_get:calls=(%d+)" or 0) end
expect(reads > 80 and reads < 120 and reader.moved == 0 and reader.answered >= 199, "%d of %d reads from replicas", reads, reader.answered)

-- Several keys: with a tag they share a slot, without one libraries differ.
local function several(policy, keys)
  local shop = c:client { policy = policy, rate = 50, limit = 40, keys = keys, mix = { mset = 1, mget = 1, del = 1 }, several = 2 }
  wait "1s"
  return shop
end
expect(several("ioredis", "{user:{1..50}}").failed == 0, "one slot")
local ioredis, redis_py, lettuce = several("ioredis", "a:{1..50}"), several("redis-py", "a:{1..50}"), several("lettuce", "a:{1..50}")
expect(ioredis.failed == 40 and ioredis.other_errors == 40, "ioredis sends them, and servers refuse")
expect(redis_py.failed > 15 and redis_py.failed < 40 and redis_py.errors == 0, "redis-py splits DEL, and refuses the others itself")
expect(lettuce.failed == 0, "lettuce splits all")

-- The ledger knows deletions, too.
local writer = c:client { rate = 200, keys = "w:{1..20}", mix = { set = 2, del = 1 }, several = 1 }
wait "2s"
writer:stop()
wait "1s"
local book = writer:ledger()
expect(book.acked == writer.acked and book.acked >= 398 and book.lost == 0, "%d writes, %d lost", book.acked, book.lost)

-- Hot keys, sizes of values, pipelines.
local hot = c:client { rate = 500, keys = "h:{1..1000}", hot = { keys = 1, share = "50%" }, value_size = { 100, 200 } }
local count, first = 0, 0
on("write_ended", function(e) if e.node == hot then count = count + 1 if e.key == "h:1" then first = first + 1 end end end)
wait "2s"
hot:stop()
expect(first > count * 0.4 and first < count * 0.6, "%d of %d writes go to one key", first, count)
local size = c:call("STRLEN", "h:1")
expect(size >= 100 and size <= 200, "a value of %d bytes", size)
local one = c:client { loops = 1, limit = 2000 }
local ten = c:client { loops = 1, limit = 2000, pipeline = 10 }
wait_until(function() return one.acked == 2000 and ten.acked == 2000 end, "10s")
expect(ten.begun == 2000 and ten.failed == 0, "ten at once")
local timer = c:client { rate = 10, refresh = false, refresh_every = "500ms" }
wait "2100ms"
expect(timer.refreshes == 5, "a new map every half a second: %d", timer.refreshes)
