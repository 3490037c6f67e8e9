-- The seed chooses a cluster of 3 to 100 nodes, and a few cuts, crashes and reshards.
-- With `--set primaries=N`, a cluster of that size loses a zone instead.
title "A random run"

local function pick(list) return list[math.random(#list)] end

local large = setting("primaries", 0)
local shapes = { { 3, 0 }, { 3, 1 }, { 3, 1 }, { 3, 2 }, { 4, 1 }, { 6, 1 }, { 7, 2 }, { 12, 1 }, { 20, 1 }, { 20, 2 }, { 50, 1 } }
local primaries, replicas = table.unpack(large > 0 and { large, 1 } or pick(shapes))
local zones = (large > 0 or math.random(2) == 1) and { "a", "b", "c" } or nil
profile(large > 0 and "valkey-9.1" or pick { "redis-7.0", "redis-8.6", "valkey-9.1" })
local c = cluster {
  primaries = primaries, replicas = replicas, zones = zones, formed = true, keys = 300,
  node_timeout = large > 0 and "15s" or "2s",
}
local shop = c:client { name = "shop", rate = 20, zone = zones and "b" }
if math.random(4) == 1 then c:client { name = "mail", rate = 20, zone = zones and pick(zones) } end
wait "1s"

if large > 0 then
  isolate(c:zone "a")
  wait "30s"
  return
end

local function primary() return c[math.random(primaries)] end

local function several()
  if zones then return c:zone(pick(zones)) end
  local nodes = {}
  for i = math.random(3), primaries * (replicas + 1), pick { 2, 3, 5 } do nodes[#nodes + 1] = c[i] end
  return nodes
end

local crashed = {}
local function crash(nodes)
  for _, server in ipairs(nodes) do
    server:kill()
    crashed[#crashed + 1] = server
  end
end

local actions = {
  function() crash { primary() } end,
  function() crash(several()) end,
  function() isolate(several()) end,
  function() isolate { primary(), shop } end,
  function() c:reshard { slots = 60, to = primary(), background = true, pace = "50ms" } end,
}
for _ = 1, math.random(3) do
  pcall(pick(actions)) -- an action may not apply after the earlier ones
  wait(pick { "1s", "6s", "8s" })
end
heal()
for _, server in ipairs(crashed) do server:restart() end
wait "6s"
