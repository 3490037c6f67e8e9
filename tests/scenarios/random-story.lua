-- A scenario without narration. The seed chooses the cluster, its clients, and a few faults and operations.
-- With `--set compound=true` there are more kinds of each, two to four faults overlap, and each key is written only once.
title "A random story"
local is_compound = setting("compound", false)

local function pick(list) return list[math.random(#list)] end
local function sometimes(value) if math.random(8) == 1 then return value end end

local primaries, replicas = pick { 3, 3, 3, 4, 5, 7, 12, 24 }, pick { 0, 1, 1, 1, 1, 2 }
primaries = setting("primaries", primaries)
local zones = math.random(3) == 1 and pick { { "a", "b", "c" }, { "eu-west-1a", "eu-west-1b", "eu-west-1c" } } or nil
local conf
if is_compound then
  if primaries > 7 then primaries = pick { 3, 3, 3, 3, 3, 4, 4, 5, 6, pick { 8, 10, 12, 20, 30 } } end
  replicas = math.min(replicas, 60 // primaries - 1)
  conf = table.concat({ pick { "", "", "save 2 1", "appendonly yes", "appendonly yes\nappendfsync always" },
                        pick { "", "", "repl-diskless-sync-delay 0" }, sometimes "cluster-replica-validity-factor 1" or "" }, "\n")
end
local c = cluster {
  primaries = primaries, replicas = replicas, zones = zones, formed = true, keys = 300, conf = conf,
  node_timeout = pick { "1s", "2s", "2s", "3s" },
  cluster_require_full_coverage = sometimes(false), cluster_allow_reads_when_down = sometimes(true),
  min_replicas_to_write = replicas > 0 and sometimes(1) or nil, appendonly = sometimes(true),
}
local clients = {}
for i = 1, pick { 0, 1, 1, 1, 1, 2, 3 } do
  clients[i] = c:client {
    name = ({ "shop", "mail", "batch" })[i], rate = pick { 20, 50 }, zone = zones and pick(zones),
    policy = math.random(2) == 1 and pick { "ioredis", "redis-py", "jedis", "lettuce", "go-redis" } or nil,
    keys = is_compound and i .. ":{1..1000000}" or nil, in_order = is_compound,
    mix = is_compound and sometimes { set = 1, get = 1 } or nil,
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
  function() if #c < 60 or not is_compound then c:add_node(node {}, { replica_of = sometimes(primary()) }) end end,
  function() c:del_node(replica()) end,
  function() c:fix() end,
  repair, repair,
}

local more_actions = {
  function() stop(primary(), pick { "power_off", "freeze" }) end,
  function() primary():restart { delete_data = sometimes(true) } end,
  function() local server = primary() server:freeze() wait(pick { "500ms", "3s", "5s" }) server:thaw() end,
  function() local server = primary() cut(server, c:replicas_of(server)) end,
  function() local fault = isolate { primary(), any(), pick { false, table.unpack(clients) } or nil } wait "5s" fault:heal() end,
  function() firewall(any(), { port = pick { "bus", "client" }, from = sometimes(primary()), new_only = sometimes(true) }) end,
  function() link(primary(), several(), pick { { loss = "30%" }, { loss = "100%" }, { latency = "800ms" }, { bandwidth = "2kb" } }) end,
  function() local server = any() server:slow_disk(pick { 50, 500 }) wait "3s" server:slow_disk(1) end,
  function() local server = any() server:fill_disk() wait "3s" server:free_disk() end,
  function() primary():call("DEBUG SLEEP " .. pick { 0.5, 4 }) end,
  function() local server = primary() server:call "CONFIG SET maxmemory 1" wait "2s" server:call "CONFIG SET maxmemory 0" end,
  function() c:reshard { slots = 60, from = primary(), to = primary(), pace = "30ms" } end,
}

wait "1s"
if is_compound then
  table.move(more_actions, 1, #more_actions, #actions + 1, actions)
  for _ = 1, math.random(2, 4) do
    spawn(pcall, pick(actions))
    wait(pick { "10ms", "300ms", "1s", "2500ms", "4s", "6s" })
  end
  wait(pick { "1s", "5s" })
else
  for _ = 1, math.random(2, 5) do
    pcall(pick(actions)) -- an action may not apply to this cluster
    wait(pick { "10ms", "500ms", "3s", "8s", "8s" })
  end
end
if math.random(3) > 1 then
  pcall(repair)
  wait "8s"
end
