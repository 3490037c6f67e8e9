-- maxmemory and its policies (protocol.md §10.6).
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", maxmemory = "4mb", repl_diskless_sync_delay = 0 }
c:create()
wait "8s"
local n = c:owner(0)
local replica = c:replicas_of(n)[1]
local value = ("x"):rep(50000)
local function fill(name, count)
  local taken, why = 0, nil
  for i = 1, count do
    local ok, wrong = n:call("SET", name .. i .. "{06S}", value)
    if ok then taken = taken + 1 else why = wrong end
  end
  return taken, why
end
local OOM = "OOM command not allowed when used memory > 'maxmemory'."
local function evicted() return tonumber(n:call("INFO", "stats"):match "evicted_keys:(%d+)") end

local taken, why = fill("a", 60)
expect(taken > 20 and taken < 50 and why == OOM, "%d keys fit, then %s", taken, why)
expect(n:call "GET a1{06S}" == value and evicted() == 0, "reads go on, nothing is evicted")
_, why = n:call("EVAL", "return redis.call('set', KEYS[1], 'x')", 1, "b{06S}")
expect(why:find("OOM", 1, true) == 1, "scripts are refused, too: %s", why)
local conn = n:connect()
conn:call "MULTI"
_, why = conn:call "GET a1{06S}"
expect(why == OOM, "a queue grows: %s", why)
conn:close()

n:call "CONFIG SET maxmemory-policy volatile-ttl"
_, why = n:call "SET b{06S} x"
expect(why == OOM, "no key expires: %s", why)
n:call "CONFIG SET maxmemory 0"
n:call "EXPIRE a5{06S} 1000"
n:call "EXPIRE a6{06S} 500"
n:call "CONFIG SET maxmemory 4mb"
expect(n:call "EXISTS a6{06S}" == 0, "the one that would expire first went")

for _, policy in ipairs { "allkeys-lru", "allkeys-lfu", "allkeys-random" } do
  n:call("CONFIG", "SET", "maxmemory-policy", policy)
  local before = evicted()
  expect(fill(policy, 30) == 30 and evicted() - before >= 28, "%s: new keys take the place of old ones", policy)
  wait "100ms"
  expect(replica:call "DBSIZE" == n:call "DBSIZE", "%s: the replica is told", policy)
end
expect(n:call("INFO", "memory"):find("maxmemory_policy:allkeys-random", 1, true), "INFO tells it")

-- What is used often stays
n:call "CONFIG SET maxmemory-policy allkeys-lru"
n:call("SET", "hot{06S}", "x")
wait "2s"
for i = 1, 60 do
  n:call "GET hot{06S}"
  fill("c" .. i, 2)
  wait "1s"
end
expect(n:call "EXISTS hot{06S}" == 1, "the key that is read each second is still there")
