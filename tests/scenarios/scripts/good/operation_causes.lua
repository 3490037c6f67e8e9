-- The error of an operation begins with its cause. Each case has its own cluster.
local count = 0
local function new_cluster(version, conf, keys)
  count = count + 1
  profile(version)
  local prefix = string.char(96 + count)
  local c = cluster { name = prefix, primaries = 3, replicas = 1, keys = keys or 300, formed = true,
    conf = "cluster-enabled yes\n" .. (conf or "") }
  return c, c[prefix .. 1], c[prefix .. 2], c:replicas_of(c[prefix .. 1])[1]
end
local function fails(c, wanted, result, err)
  expect(result == nil and err == wanted, "%s", err or "it has succeeded")
  for _, node in ipairs(c.nodes) do
    if node:status() == "running" then node:kill() end
  end
end
local function move(c, from, to, atomic) return c:reshard { slots = 2000, from = from, to = to, atomic = atomic } end

-- Atomic migrations
local c, source, target, replica = new_cluster("valkey-9.0", "user sync on >pw -@all +psync +replconf +ping +cluster|syncslots\nmasteruser sync\nmasterauth pw")
fails(c, "a2 replied \"NOPERM User sync has no permissions to run the 'select' command\" to SELECT", move(c, source, target, true))

c, source, target = new_cluster "valkey-9.0"
target:call "CONFIG SET maxmemory 1mb"
fails(c, 'b2 replied "OOM" to the import', move(c, source, target, true))

c, source, target = new_cluster("valkey-9.0", "requirepass new\nmasterauth old")
fails(c, 'c2 replied "WRONGPASS" to AUTH; check the masterauth of c1', move(c, source, target, true))

local function interrupt(version, fault)
  c, source, target = new_cluster(version, nil, { count = 300, memory = "60MB" })
  link(source, target, { bandwidth = "100KB" })
  at(now() + duration "500ms", fault)
  return move(c, source, target, true)
end
local result, err = interrupt("valkey-9.0", function() target:kill() end)
fails(c, "d2 did not reply to CLUSTER GETSLOTMIGRATIONS (connection closed)", result, err)
result, err = interrupt("valkey-9.0", function() target:call "FLUSHALL" end)
fails(c, 'e2 reports "Data was flushed"; the migration of slots 0-1999 from e1 to e2 has failed', result, err)
result, err = interrupt("redis-8.6", function() source:kill() end)
fails(c, "f1 did not reply to CLUSTER MIGRATION STATUS (connection closed)", result, err)

-- redis-cli
c, source, target = new_cluster "redis-7.4"
target:call "CONFIG SET maxmemory 1mb"
fails(c, "g2 replied \"OOM command not allowed when used memory > 'maxmemory'.\" to MIGRATE", move(c, source, target))

c, source, target = new_cluster "redis-7.4"
source:setslot(5, "migrating", target)
fails(c, "h1 has slots in migrating state 5; fix your cluster problems before resharding", move(c, source, target))

c, source, target = new_cluster "redis-7.4"
target:kill()
fails(c, "i2 did not reply to CLUSTER NODES (connection refused); fix your cluster problems before resharding", move(c, source, target))

-- Rolling restarts, which begin with the replica of the first primary
c, source, target, replica = new_cluster "valkey-9.0"
result, err = c:rolling_restart { profile = "redis-7.2" }
local diagnosis = c:explain { repairs = false }
expect(diagnosis.causes[1].text == "*" .. replica.name .. "* is down: its server cannot read its data file of RDB version 80.", "%s", diagnosis.causes[1].text)
fails(c, replica.name .. " cannot read its data file of RDB version 80", result, err)

c, source, target, replica = new_cluster "redis-7.4"
fails(c, replica.name .. ' rejects the directive "speed high" (Bad directive or wrong number of arguments)',
  c:rolling_restart { conf = "cluster-enabled yes\nspeed high" })

c, source, target, replica = new_cluster "redis-7.4"
replica:fill_disk()
fails(c, replica.name .. " replied \"ERR\" to SHUTDOWN; it logs \"Error trying to save the DB, can't exit.\"", c:rolling_restart())

c, source, target, replica = new_cluster("redis-7.4", "requirepass new\nmasterauth new")
fails(c, 'm1 replied "WRONGPASS" to AUTH; check the masterauth of ' .. replica.name,
  c:rolling_restart { conf = "cluster-enabled yes\nrequirepass new\nmasterauth old" })

-- The old primary returns after a crash as the replica of an upgraded node.
c, source, target, replica = new_cluster "redis-7.2"
local upgrade = c:rolling_restart { profile = "redis-7.4", background = true }
wait_until(function() return replica:version():find "^redis%-7%.4" and upgrade.waits_for ~= "" end)
wait_until(function() return replica:replication() == "connected" end)
upgrade:pause()
source:kill()
wait "30s"
source:restart()
upgrade:go()
fails(c, "n1 cannot read RDB version 12, which " .. replica.name .. " sends", upgrade:wait())
