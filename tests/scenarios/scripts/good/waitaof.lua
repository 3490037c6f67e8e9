-- WAITAOF, and what WAIT waits for since Redis 7.2 (protocol.md §13.1).
profile { name = "valkey-9.1" }
local c = cluster { primaries = 3, node_timeout = "15s", formed = true, conf = "appendonly yes\nrepl-diskless-sync-delay 0" }
local primary = c.n1
local conn = primary:connect()
local function waitaof(arguments)
  local reply, err = conn:call("WAITAOF " .. arguments)
  return reply and table.concat(reply, " ") or err
end

-- Without replicas. What WAITAOF has confirmed survives a power failure; the write after it does not.
wait "1s"
conn:call "SET {06S}k 0"
conn:call "SET {06S}k 1"
expect(waitaof "0 0 0" == "0 0", "everysec has not synced the second write")
expect(waitaof "1 0 0" == "1 0", "but does within a second")
conn:call "SET {06S}k 2"
primary:power_off()
primary:restart()
wait "3s"
conn = primary:connect()
expect(conn:call "GET {06S}k" == "1", "after a power failure: %s", conn:call "GET {06S}k")

primary:call "CONFIG SET appendfsync no"
conn:call "SET {06S}k 3"
expect(waitaof "1 0 1500" == "0 0", "appendfsync no never confirms")
primary:call "CONFIG SET appendfsync always"
conn:call "SET {06S}k 4"
expect(waitaof "0 0 0" == "1 0", "appendfsync always does before the reply")

-- A replica counts only with an append-only file. Valkey's has one as soon as it has loaded the RDB file.
local replica = node { node_timeout = "15s", conf = "appendonly yes" }
c:add_node(replica, { replica_of = primary })
expect(wait_until(function() return replica:replication() == "connected" end, "5s"), "in sync")
expect(replica:call "INFO persistence":find "aof_rewrites:0", "without a rewrite")
conn:call "SET {06S}k 5"
expect(waitaof "1 1 3000" == "1 1", "on both disks")
replica:power_off()
replica:restart()
wait "100ms"
expect(replica:call "DBSIZE" == 1 and replica:call "DEBUG DIGEST" == primary:call "DEBUG DIGEST", "the replica has it on its disk")
expect(wait_until(function() return replica:replication() == "connected" end, "5s"), "in sync again")
replica:call "CONFIG SET appendonly no"
conn:call "SET {06S}k 6"
expect(conn:call "WAIT 1 100" == 1 and waitaof "1 1 2500" == "1 0", "acknowledged, but not on its disk")
expect(select(2, replica:call "WAITAOF 0 0 0"):find "cannot be used with replica", "not on a replica")

-- A client waits for its own writes only. A script gets the present count for its caller.
replica:freeze()
primary:call "SET {06S}other 1"
conn:call "GET {06S}other"
expect(conn:call "WAIT 1 100" == 1, "a read does not move the offset")
conn:call "SET {06S}k 7"
expect(conn:call("EVAL", "return redis.call('WAIT', 1, 0)", 0) == 0, "a script does not block")
