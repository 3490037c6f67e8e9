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

c[1]:kill()
local done, err = c:scale { primaries = 4 }
expect(not done and err, "a dead primary stops the operation")
