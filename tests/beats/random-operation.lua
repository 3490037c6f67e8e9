-- The seed chooses a cluster of 3 to 16 shards, and an operation that moves slots.
-- In every second run, a crash, a freeze or a cut hits a source, a target or a bystander meanwhile. Half of those are
-- then repaired and resumed. Every third run has a tool that migrates atomically.
title "A random operation"

local function pick(list) return list[math.random(#list)] end

local kind = pick { "out", "out", "in", "in", "reshard", "rebalance", "single", "atomic", "commands" }
local added = kind == "out" and math.random(4) or 0
local primaries = math.random(kind == "in" and 4 or 3, 16 - added)
local replicas = pick { 0, 1, 1, 1 }
local release = pick(kind == "atomic" and { "redis-8.6", "valkey-9.1" } or { "redis-7.0", "redis-8.6", "valkey-9.1" })
profile(seed % 3 == 0 and "redis-8.12" or release)
local c = cluster {
  primaries = primaries, replicas = replicas, formed = true, keys = 3000, node_timeout = "2s",
  zones = math.random(5) == 1 and { "a", "b", "c" } or nil,
}
c:client { name = "shop", rate = 20 }
wait "1s"

local first = math.random(primaries)
local source, target = c[first], c[(first + math.random(primaries - 1) - 1) % primaries + 1]
local first_slot = (first - 1) * 16384 // primaries + 1

-- These are the commands of a real redis-cli, which announces no plan.
local function move_by_commands(slot)
  assert(target:setslot(slot, "importing", source))
  assert(source:setslot(slot, "migrating", target))
  local keys = assert(source:call("CLUSTER", "GETKEYSINSLOT", slot, 100))
  if #keys > 0 then assert(source:migrate(target, table.unpack(keys))) end
  assert(target:setslot(slot, "node", target))
  assert(source:setslot(slot, "node", target))
end

local remaining
local operations = {
  out = function() return c:scale { primaries = primaries + added, replicas = replicas, background = true } end,
  ["in"] = function()
    source = c[primaries]
    remaining = remaining or math.max(3, primaries - math.random(3))
    return c:scale { primaries = remaining, background = true }
  end,
  reshard = function() return c:reshard { slots = math.random(600, 1500), to = target, background = true } end,
  rebalance = function() return c:rebalance { weights = { [target] = 2 }, background = true } end,
  single = function() c:move_slot(first_slot, target, { pace = "150ms", background = true }) end,
  atomic = function()
    link(source, target, { bandwidth = "10KB" })
    c:reshard { slots = 800, from = source, to = target, atomic = true, background = true }
  end,
  commands = function()
    spawn(function()
      for slot = first_slot, first_slot + 400 do
        if not pcall(move_by_commands, slot) then return end
      end
    end)
  end,
}
local operation = operations[kind]()
if kind == "out" then
  local nodes = primaries * (replicas + 1)
  while #c <= nodes or c[nodes + 1]:slots() == 0 do wait "50ms" end
  target = c[nodes + 1]
end
wait(math.random(50, 250) .. "ms")

local victim
if seed % 2 == 0 then
  victim = pick { source, target, target, c[math.random(primaries)] }
  pick { function() victim:kill() end, function() victim:freeze() end, function() isolate(victim) end }()
end
wait "8s"

if (seed % 8 == 2 or seed % 8 == 4) and operation then
  operation:kill()
  heal()
  if victim:status() == "dead" then victim:restart() elseif victim:status() == "frozen" then victim:thaw() end
  wait "6s"
  local _ = c:fix()
  wait "2s"
  target = target:primary() or target
  operations[kind]()
  wait "8s"
end
