-- Random trouble in a cluster with clients, for `make same-traces`: what it does follows from the seed, and nothing is expected.
local c = cluster { primaries = setting("primaries", 6), replicas = 2, zones = 3, node_timeout = "2s" }
c:create()
wait_until(function() return c:converged() end, "60s")
local shops = {}
for i = 1, 3 do
  shops[i] = c:client { name = "shop" .. i, rate = 50, keys = "order:{1..5000}", mix = { set = 1, get = 2 } }
end

local function any() return c[math.random(#c)] end
local function group()
  local list = {}
  for i = 1, #c do
    if math.random() < 0.3 then list[#list + 1] = c[i] end
  end
  return #list > 0 and list or { any() }
end
local acts = {
  function() any():kill() end,
  function() any():kill { power = true } end,
  function() any():restart() end,
  function() any():restart() end,
  function() any():restart { wipe = true } end,
  function() any():freeze() end,
  function() any():thaw() end,
  function() any():thaw() end,
  function() any():slow(math.random(1, 20)) end,
  function() isolate(group()) end,
  function() one_way(group(), any()) end,
  function() link(group(), any(), { latency = duration "1ms" * math.random(1, 50), loss = math.random() / 4 }) end,
  function() heal() end,
  function() heal() end,
  function() any():forget(any()) end,
  function() any():meet(any()) end,
  function() any():replicate(any()) end,
  function() any():call "CLUSTER FAILOVER" end,
  function() any():call "CLUSTER FAILOVER FORCE" end,
  function() any():call "CLUSTER FAILOVER TAKEOVER" end,
}
for _ = 1, 80 do
  local act = acts[math.random(#acts)]
  spawn(function() pcall(act) end) -- a command to a dead node fails, or waits
  wait(duration "1ms" * math.random(1, 1500))
end
heal()
for i = 1, #c do
  pcall(c[i].thaw, c[i])
  pcall(c[i].restart, c[i])
end
wait "20s"
for _, shop in ipairs(shops) do shop:stop() end
wait "2s"
