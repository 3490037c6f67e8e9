-- A random run for test_lost_keys.c. Keys are deleted only in its first second. Then come rounds of faults, during which
-- a client creates new keys. Each round ends with a quiet time, and the last one also repairs all faults.
local ROUNDS, ROUND_MS = 4, 8000
local version = setting("version", "redis-7.0")
profile { name = version }
local function pick(list) return list[math.random(math.max(#list, 1))] end
local function until_ms(ms) wait(math.max(ms - math.floor(now():ms()), 1) .. "ms") end

local conf = table.concat({
  pick { 'save ""', 'save ""', "save 2 1", "appendonly yes", "appendonly yes\nappendfsync no" },
  pick { "", "cluster-require-full-coverage no" },
  pick { "", "", "repl-diskless-load swapdb" },
  pick { "", "cluster-replica-validity-factor 0" },
  "repl-diskless-sync-delay " .. pick { 0, 1 },
}, "\n")
local c = cluster { primaries = 3, replicas = pick { 0, 1, 1, 1, 2 }, node_timeout = "1s", keys = 1500, conf = conf }
local nodes = { table.unpack(c.nodes) }
local app = c:client { name = "app", rate = 60, timeout = "300ms", attempts = 1, keys = "app:{1..100000}", in_order = true }

-- The files of the replicas keep these keys, which must never count.
for i = 1, 30 do app:call("DEL", "key:" .. i) app:call("PEXPIRE", "key:" .. 30 + i, 20) end
if math.random(4) == 1 then c.n3:call "FLUSHALL" end
for i = 1, 30 do app:call("RPUSH", "list:" .. i, "value") end

local function try(action, ...) spawn(function(...) pcall(action, ...) end, ...) end
local function send(node, line) try(node.call, node, line) end
local function runs(node) return node:status() ~= "dead" end
local function owner()
  local owners = {}
  for _, node in ipairs(nodes) do
    if runs(node) and node:role() == "primary" and node:slots() > 0 then owners[#owners + 1] = node end
  end
  return pick(owners) or pick(nodes)
end
local function other(node) return nodes[(node == nodes[1] and 1 or 0) + 1] end

local crashes = {
  function(node) node:kill() end,
  function(node) node:power_off() end,
  function(node) node:restart() end,
  function(node) node:power_off() node:restart() end,
  function(node) node:restart { delete_data = true } end,
  function(node) node:restart { wipe = true } end,
  function(node) node:freeze() end,
  function(node) isolate { node, app } end,
  function(node) cut(node, pick(c:replicas_of(node)) or other(node)) end,
}
local operations = {
  function(node) send(pick(c:replicas_of(node)) or node, "CLUSTER FAILOVER " .. pick { "", "FORCE", "TAKEOVER" }) end,
  function(node) send(node, pick { "BGSAVE", "BGREWRITEAOF", "DEBUG RELOAD" }) end,
  function(node) send(pick(c:replicas_of(node)) or node, "CLUSTER RESET " .. pick { "SOFT", "HARD" }) end,
  function(node) -- takes slots without their keys
    for slot = 0, 16383, 163 do send(node, ("CLUSTER SETSLOT %d NODE %s"):format(slot, node:id())) end
    send(node, "CLUSTER BUMPEPOCH")
  end,
}
local function reshard(source)
  local target = owner()
  local is_atomic = version ~= "redis-7.0" and math.random(2) == 1
  try(c.reshard, c, { slots = 400, from = source, to = target, atomic = is_atomic })
  wait(math.random(1, is_atomic and 8000 or 200000) .. "us")
  pcall(pick(crashes), pick { source, target })
end

for round = 1, ROUNDS do
  local start = 1000 + (round - 1) * ROUND_MS
  app:stop()
  until_ms(start + 10)
  app:go()
  for _ = 1, round < ROUNDS and 3 or 0 do
    wait(pick { 1, 200, 1500 } .. "ms")
    local action = pick { pick(crashes), pick(crashes), pick(operations), reshard }
    pcall(action, math.random(3) == 1 and pick(nodes) or owner())
  end
  if round == ROUNDS or math.random(2) == 1 then
    heal()
    for _, node in ipairs(nodes) do pcall(runs(node) and node.thaw or node.restart, node) end
  end
  until_ms(start + ROUND_MS - 1500)
end
app:stop()
wait "1600ms"
