-- Like redis-cli, c:scale goes on without a replica that it does not need.
local faults = { kill = function(node) node:kill() end, freeze = function(node) node:freeze() end, isolate = isolate }
local count = 0

local function create(version)
  count = count + 1
  local c = cluster { name = "c" .. count .. "n", primaries = 4, replicas = 1, node_timeout = "5s", formed = true, profile = version }
  wait "1s"
  return c
end

local function stop(c)
  for _, each in ipairs(c.nodes) do
    if each:status() ~= "dead" then each:kill() end
  end
  heal()
end

for _, row in ipairs { { "kill", "redis-7.0", 3 }, { "kill", "valkey-9.1", 5 }, { "freeze", "redis-8.12", 3 }, { "isolate", "redis-8.12", 5 } } do
  local fault, version, primaries = table.unpack(row)
  local c = create(version)
  local replica = c:replicas_of(c[2])[1]
  at(now() + "10ms", function() faults[fault](replica) end)
  local done, err = c:scale { primaries = primaries }
  expect(done and done.took < duration "90s", "%s, %s: the slots move: %s", fault, version, err or done.took)
  expect(#c:primaries() == primaries and #c == 2 * primaries, "%s, %s: the replica is neither removed nor replaced", fault, version)
  stop(c)
end

local c = create "redis-8.12"
local dead = c:replicas_of(c[4])[1]
dead:kill()
expect(c:scale { primaries = 3, replicas = 2 }.joined == 2, "a dead replica of a removed shard is not reused")
for _, each in ipairs(c.nodes) do expect(each ~= dead, "%s is not the dead node", each) end
c:replicas_of(c[1])[1]:kill()
c:scale { replicas = 1 }
for _, each in ipairs(c.nodes) do expect(each:status() == "running", "a dead replica leaves before a working one") end

c:replicas_of(c[1])[1]:kill()
c[1]:kill()
local done, err = c:scale { primaries = 4 }
expect(not done and err, "a dead primary that keeps its slots stops the operation")

-- A scale-in that a crash has stopped is repeated after the failover, and ends as it would have without the crash.
local d = cluster { name = "second", primaries = 6, replicas = 1, formed = true, node_timeout = "1s" }
local stopped = d:scale { primaries = 3, background = true }
local last = d:primaries()[5]
wait_until(function() return last:slots() < 2000 end, "120s")
stopped:kill()
wait "1s"
assert(d:fix())
d:primaries()[1]:kill()
wait "5s"
local result = assert(d:scale { primaries = 3 })
expect(#d:primaries() == 3 and result.nodes == 6, "3 shards with one replica each remain, not %d nodes", result.nodes)
