-- A random run for test_facts.c: three clients, and faults of processes, servers, the network and operators. At its end
-- all is repaired, and the clients count their acknowledged writes that are missing.
profile { name = setting("version", "redis-7.0") }
local function pick(list) return list[math.random(math.max(#list, 1))] end

local conf = table.concat({
  pick { 'save ""', "save 2 1", "appendonly yes", "appendonly yes\nappendfsync always" },
  pick { "", "cluster-require-full-coverage no" },
  pick { "", "", "cluster-allow-reads-when-down yes" },
  pick { "", "", "min-replicas-to-write 1\nmin-replicas-max-lag 2" },
  "busy-reply-threshold 300\nrepl-diskless-sync-delay 1\ncluster-replica-validity-factor 0",
}, "\n")
local c = cluster { primaries = math.random(3, 4), replicas = pick { 1, 1, 2 }, node_timeout = "1s", formed = true, conf = conf }
local nodes, clients = { table.unpack(c.nodes) }, {}
-- A retry after a timeout could store a second copy of a write, which would hide the loss of the first.
for i, name in ipairs { "a", "b", "c" } do
  clients[i] = c:client { name = name, rate = 20, timeout = "30s", keys = name .. ":{1..100000}", in_order = true }
end

-- Each client also appends to a few lists, whose keys are written again after a loss.
local LISTS = { "{06S}list", "{Qi}list", "x", "y", "z" }
local pushed, count, is_over = {}, 0, false
for _, client in ipairs(clients) do
  spawn(function()
    while not is_over do
      count = count + 1
      local write = { key = pick(LISTS), value = "v" .. count }
      if client:call("RPUSH", write.key, write.value) then pushed[#pushed + 1] = write end
      wait "70ms"
    end
  end)
end

local function pause() wait(math.random(200, 5000) .. "ms") end
local function try(action, ...) spawn(function(...) pcall(action, ...) end, ...) end
local function send(node, line) try(node.call, node, line) end

local is_split = false
local function split(how)
  if is_split then return end
  local sides = { { clients[1] }, { clients[2], clients[3] } }
  for _, node in ipairs(nodes) do table.insert(sides[math.random(3) == 1 and 1 or 2], node) end
  is_split = true
  local fault = how(sides[1], sides[2])
  pause()
  fault:heal()
  is_split = false
end

local function configure(node, name, value, normal)
  send(node, "CONFIG SET " .. name .. " " .. value)
  pause()
  send(node, "CONFIG SET " .. name .. " " .. normal)
end

local faults = {
  function(node) node:kill() pause() node:restart() end,
  function(node) node:kill() node:restart() end,
  function(node) node:power_off() pause() node:restart() end,
  function(node) node:freeze() pause() node:thaw() end,
  function() split(cut) end,
  function() split(cut) end,
  function() split(one_way) end,
  function() split(function(one, other) return link(one, other, { loss = "100%" }) end) end,
  function(node) local rule = firewall(node, { port = pick { "bus", "client" } }) pause() rule:heal() end,
  function(node) send(node, "CLIENT PAUSE " .. math.random(300, 3000) .. pick { " WRITE", " ALL" }) end,
  function(node) send(node, "DEBUG SLEEP " .. math.random(3, 20) / 10) end,
  function(node) send(node, "EVAL 'while true do end' 0") wait "800ms" send(node, "SCRIPT KILL") end,
  function(node) configure(node, "maxmemory", 1, 0) end,
  function(node) configure(node, "min-replicas-to-write", 3, 0) end,
  function(node) node:fill_disk() send(node, "BGSAVE") pause() node:free_disk() end,
  function() send(pick(c:replicas()), "CLUSTER FAILOVER" .. pick { "", " FORCE", " TAKEOVER" }) end,
  function(node) -- a slow migration of the slot of a list
    local key = pick(LISTS)
    local slot, source = slot_of(key), c:owner(slot_of(key))
    if node == source or not node:setslot(slot, "importing", source) then return end
    if not source:setslot(slot, "migrating", node) then return end
    pause()
    for _, name in ipairs(source:call("CLUSTER", "GETKEYSINSLOT", slot, 100)) do source:migrate(node, name) end
    pause()
    if node:setslot(slot, "node", node) then source:setslot(slot, "node", node) end
  end,
}

wait "2s"
while now() < duration "30s" do
  try(pick(faults), pick(math.random(4) == 1 and nodes or c:primaries()))
  wait(math.random(300, 3500) .. "ms")
end
wait "11s"

is_over = true
for _, client in ipairs(clients) do client:stop() end
for _, node in ipairs(nodes) do
  if node:status() ~= "running" then node:restart() wait "1s" end
  for _, line in ipairs { "SCRIPT KILL", "CONFIG SET maxmemory 0", "CONFIG SET min-replicas-to-write 0" } do node:call(line) end
end
wait "80s" -- longer than repl-timeout

-- Every primary is asked, since an interrupted migration can leave keys at a node that does not own their slot.
local holds = {}
for _, node in ipairs(c:primaries()) do
  for _, key in ipairs(LISTS) do
    local slot, connection = slot_of(key), node:connect()
    if node:owner(slot) ~= node then node:setslot(slot, "importing", node:owner(slot)) end
    connection:call "ASKING"
    for _, value in ipairs(connection:call("LRANGE", key, 0, -1) or {}) do holds[value] = true end
  end
  for _, key in ipairs(node:call "KEYS *") do holds[key] = true end
end
local missing = 0
for _, write in ipairs(pushed) do missing = missing + (holds[write.value] and 0 or 1) end
for _, write in ipairs(c:ledger().writes) do missing = missing + (holds[write.key] and 0 or 1) end
report("missing", missing)
