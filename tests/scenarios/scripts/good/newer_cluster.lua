-- Membership and roles in Valkey 9.1 and Redis 8.6 (protocol.md §13.8), as measured on the real servers. Each history is
-- played in one cluster of each version, and ends in a word for its outcome.
local VERSIONS = { "redis-7.0", "redis-8.6", "valkey-9.1" }

local function start(version, replicas, options)
  local settings = { primaries = 3, replicas = replicas, node_timeout = "1s", formed = true, profile = version, repl_diskless_sync_delay = 0 }
  for name, value in pairs(options or {}) do settings[name] = value end
  local c = cluster(settings)
  local first = c.nodes[1]
  first:call "SET b 1" -- slot 3300; the offset of its replica is no longer 0
  wait "100ms"
  return c, first, c:replicas_of(first)[1]
end

local function join(c, version)
  local new = node { node_timeout = "1s", profile = version, cluster_allow_replica_migration = false, repl_diskless_sync_delay = 0 }
  for _, member in ipairs(c.nodes) do new:meet(member) end
  return new
end

local function stray_key(c, first)
  first:call("CLUSTER", "SETSLOT", 12182, "IMPORTING", c.nodes[3]:id())
  local connection = first:connect()
  connection:call "ASKING"
  connection:call "SET foo 1"
  first:call "CLUSTER SETSLOT 12182 STABLE"
  wait "50ms"
end

local function check(what, outcomes, history)
  for i, version in ipairs(VERSIONS) do
    local outcome, c = history(version)
    expect(outcome == outcomes[i], "%s, %s: %s", what, version, outcome)
    for _, member in ipairs(c.nodes) do
      if member:status() == "running" then member:kill() end
    end
  end
end

check("a primary returns with an empty disk", { "replica stays", "replica stays", "primary recovers" }, function(version)
  local c, first, replica = start(version, 1, { repl_diskless_sync_delay = 5 })
  first:restart { wipe = true }
  wait "20ms"
  local outlook = c:explain().outlook
  wait "1s"
  return replica:role() .. " " .. outlook, c
end)

check("the own suspicion completes a quorum", { false, false, true }, function(version)
  local c, first = start(version, 0)
  c.nodes[2]:call "CONFIG SET cluster-node-timeout 4000"
  c.nodes[3]:kill()
  wait "3s"
  first:kill()
  wait "4s"
  return c.nodes[2]:sees(c.nodes[3]).fail, c
end)

check("the primary of a replica becomes a replica", { false, false, true }, function(version)
  local c, first = start(version, 0)
  local upper, lower = join(c, version), join(c, version)
  lower:meet(upper)
  wait "1s"
  lower:replicate(upper)
  wait "1s"
  upper:replicate(first)
  wait "1s"
  return lower:primary() == first, c
end)

check("a primary without slots returns", { "primary replica", "primary replica", "replica primary" }, function(version)
  local c = start(version, 0)
  local old, replica = join(c, version), join(c, version)
  replica:meet(old)
  wait "2s"
  replica:replicate(old)
  wait "2s"
  old:kill()
  wait "4s"
  old:restart()
  wait "1s"
  return old:role() .. " " .. replica:role(), c
end)

check("only the source is told SETSLOT NODE", { "MOVED", "MOVED", "OK" }, function(version)
  local c, first = start(version, 0)
  local target = c.nodes[2]
  target:call("CLUSTER", "SETSLOT", 5061, "IMPORTING", first:id())
  first:call("CLUSTER", "SETSLOT", 5061, "NODE", target:id())
  wait "2s"
  local reply, why = target:call "SET bar 1"
  return reply or why:match "^%u+", c
end)

check("a replica that changes its shard keeps its offset", { true, true, false }, function(version)
  local c, _, replica = start(version, 1, { repl_diskless_sync_delay = 5 })
  replica:replicate(c.nodes[2])
  wait "100ms"
  local kept = false
  for _, range in ipairs(replica:call "CLUSTER SLOTS") do -- lists a replica only if its offset is not 0
    for i = 4, #range do kept = kept or range[i][3] == replica:id() end
  end
  return kept, c
end)

check("a stray key: listed, after a promotion, after a restart", { "2 2 2", "1 2 1", "2 1 1" }, function(version)
  local c, first, replica = start(version, 1)
  stray_key(c, first)
  local listed = #first:call "KEYS *"
  replica:call "CLUSTER FAILOVER TAKEOVER"
  local promoted = replica:call "DBSIZE"
  replica:call "SAVE"
  replica:restart()
  wait "100ms"
  return ("%d %d %d"):format(listed, promoted, replica:call "DBSIZE"), c
end)

check("DEBUG LOADAOF without a file", { "dead", "running", "running" }, function(version)
  local c, first = start(version, 0)
  first:call "DEBUG LOADAOF"
  wait "10ms"
  return first:status(), c
end)

check("a new epoch on a full disk", { "running", "dead", "dead" }, function(version)
  local c, first = start(version, 0)
  first:fill_disk()
  first:call "CLUSTER BUMPEPOCH"
  wait "10ms"
  return first:status(), c
end)

-- It first hears of the second winner, whose shard ID it does not know yet. If the first winner returned at the same moment,
-- its claim would arrive first, and the node would follow it, as real servers do.
check("a primary misses two failovers", { "replica", "replica", "primary" }, function(version)
  local c, first, second = start(version, 1, { cluster_allow_replica_migration = false })
  first:kill()
  wait "5s"
  local third = join(c, version)
  wait "2s"
  third:replicate(second)
  wait "3s"
  second:kill()
  wait "5s"
  first:restart()
  wait "150ms"
  second:restart()
  wait "1s"
  return first:role(), c
end)

-- Only Valkey has the following.
local c, first, replica = start("valkey-9.1", 1, { node_timeout = "15s" })
expect(select(2, first:call "SHUTDOWN SAFE") == "ERR Errors trying to SHUTDOWN. Check logs.", "SAFE keeps a primary with slots")
expect(select(2, replica:call("CLUSTER", "FAILOVER", "FORCE", "REPLICAID", replica:id())) == "ERR syntax error", "no client may give REPLICAID")
expect(not first:call("CONFIG", "SET", "shutdown-on-sigterm", "save nosave"), "SAVE and NOSAVE exclude each other")
first:call "CONFIG SET shutdown-on-sigterm failover"
first:terminate()
expect(wait_until(function() return replica:role() == "primary" end, "500ms"), "the replica takes over at SIGTERM")
expect(first:status() == "dead" and replica:call "GET b" == "1", "with the data")

local second = c.nodes[2]
second:call "CONFIG SET cluster-config-save-behavior best-effort"
second:fill_disk()
expect(second:call("CLUSTER BUMPEPOCH"):find "^BUMPED" and second:status() == "running", "best-effort survives a failed save")

local function pings() return tonumber(second:call("CLUSTER INFO"):match "cluster_stats_messages_ping_sent:(%d+)" or 0) end
local before = pings()
second:call "CONFIG SET cluster-ping-interval 100"
wait "1s"
expect(pings() - before > 10, "cluster-ping-interval 100 gives %d pings in a second", pings() - before)
