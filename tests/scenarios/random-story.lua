-- A scenario without narration. The seed chooses the cluster, its clients, and a few faults and operations.
title "A random story"

local function pick(list) return list[math.random(#list)] end
local function sometimes(value) if math.random(8) == 1 then return value end end

local primaries, replicas = pick { 3, 3, 3, 4, 5, 7, 12, 24 }, pick { 0, 1, 1, 1, 1, 2 }
primaries = setting("primaries", primaries)
local zones = math.random(3) == 1 and pick { { "a", "b", "c" }, { "eu-west-1a", "eu-west-1b", "eu-west-1c" } } or nil
local c = cluster {
  primaries = primaries, replicas = replicas, zones = zones, formed = true, keys = 300,
  node_timeout = pick { "1s", "2s", "2s", "3s" },
  cluster_require_full_coverage = sometimes(false), cluster_allow_reads_when_down = sometimes(true),
  min_replicas_to_write = replicas > 0 and sometimes(1) or nil, appendonly = sometimes(true),
}
local clients = {}
for i = 1, pick { 0, 1, 1, 1, 1, 2, 3 } do
  clients[i] = c:client {
    name = ({ "shop", "mail", "batch" })[i], rate = pick { 20, 50 }, zone = zones and pick(zones),
    policy = math.random(2) == 1 and pick { "ioredis", "redis-py", "jedis", "lettuce", "go-redis" } or nil,
  }
end

local function any() return c[math.random(primaries * (replicas + 1))] end
local function primary() return c[math.random(primaries)] end
local function replica() return c:replicas_of(primary())[1] end
local function several() return zones and c:zone(pick(zones)) or { primary(), any() } end
local stopped = {}
local function stop(server, how)
  stopped[#stopped + 1] = server
  server[how](server)
end
local function repair()
  heal()
  while #stopped > 0 do table.remove(stopped):restart { wipe = sometimes(true) } end
end

local actions = {
  function() stop(primary(), "kill") end,
  function() stop(any(), pick { "kill", "power_off", "terminate", "freeze" }) end,
  function() for _, server in ipairs(several()) do stop(server, "power_off") end end,
  function() any():restart() end,
  function() isolate(several()) end,
  function() isolate { primary(), clients[1] } end,
  function() isolate(clients[1] or any()) end,
  function() cut(primary(), any()) end,
  function() one_way(primary(), several()) end,
  function() firewall(primary(), { port = pick { "bus", "client" } }) end,
  function() link(primary(), clients[1] or any(), { latency = "300ms", loss = "5%" }) end,
  function() any():slow(100) end,
  function() primary():fill_disk() end,
  function() primary():call "CLIENT PAUSE 2000" end,
  function() replica():failover() end,
  function() replica():failover { [pick { "force", "takeover" }] = true } end,
  function() c:reshard { slots = 40, to = primary(), background = true, pace = "50ms" } end,
  function() c:reshard { slots = 200, to = primary(), atomic = math.random(2) == 1 } end,
  function() c:add_node(node {}, { replica_of = sometimes(primary()) }) end,
  function() c:del_node(replica()) end,
  function() c:fix() end,
  repair, repair,
}

wait "1s"
for _ = 1, math.random(2, 5) do
  pcall(pick(actions)) -- an action may not apply to this cluster
  wait(pick { "10ms", "500ms", "3s", "8s", "8s" })
end
if math.random(3) > 1 then
  pcall(repair)
  wait "8s"
end
