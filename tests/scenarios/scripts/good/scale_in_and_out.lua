-- Scale-in removes whole shards and leaves the others as they are. New nodes join together.
local function create(name, version, migrates)
  local c = cluster { name = name, primaries = 5, replicas = 1, node_timeout = "5s", formed = true, profile = version,
    cluster_allow_replica_migration = migrates }
  wait "2s"
  return c
end

local function expect_synchronized(c, replicas)
  for _, primary in ipairs(c:primaries()) do
    expect(#c:replicas_of(primary) == replicas, "%s has %d replicas", primary, replicas)
  end
  for _, replica in ipairs(c:replicas()) do expect(replica:replication() == "connected", "%s is in sync", replica) end
end

for _, version in ipairs { "redis-7.0", "redis-8.6", "valkey-9.1" } do
  for _, migrates in ipairs { true, false } do
    local c = create(version:gsub("%W", "") .. (migrates and "a" or "b"), version, migrates)
    local before, shop = {}, c:client { rate = 20, refresh_every = "4s" }
    local stale = c:client { rate = 20 } -- can miss the last moves, and then times out once at each removed primary
    for _, replica in ipairs(c:replicas()) do before[replica] = replica:primary() end
    expect(c:scale { primaries = 3 }.left == 4 and #c == 6, "%s: four nodes leave", version)
    for _, replica in ipairs(c:replicas()) do expect(before[replica] == replica:primary(), "%s stays", replica) end
    expect_synchronized(c, 1)
    wait "5s"
    expect(shop.failed == 0 and shop:measures().without_service < duration "1s", "%s: no request fails or hangs", version)
    expect(stale.failed == 0 and stale.timeouts <= 2, "%s: a client without periodic refresh recovers", version)
    expect(shop.closed == 0 and stale.closed == 0, "%s: no connection is closed", version)
    shop:stop()
    stale:stop()
    for _, each in ipairs(c.nodes) do each:kill() end
  end
end

local c = create("n", "redis-7.0", true)
expect(c:scale { primaries = 3, replicas = 2 }.left == 1, "nodes of the dissolved shards are reused")
expect_synchronized(c, 2)

local grown = c:scale { replicas = 5 }
expect(grown.joined == 9 and grown.took < duration "25s", "nine replicas join in %s", grown.took)
expect_synchronized(c, 5)

local killed = c:scale { replicas = 6, background = true }
wait "100ms"
killed:kill()
wait "5s"
c:scale { replicas = 5 }
expect(#c == 18 and c.n1:info().cluster_known_nodes == 18, "nodes that were only introduced leave again")
