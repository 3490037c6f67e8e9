-- Several databases in a cluster of Valkey, and on a standalone node (protocol.md §13.6).
profile { name = "valkey-9.1" }
local conf = "cluster-databases 4\nrepl-diskless-sync-delay 0\nrepl-ping-replica-period 1000"
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", formed = true, conf = conf }
local primary, replica = c.n1, c:replicas_of(c.n1)[1]

local function call_in(node, database, line)
  local conn = node:connect()
  conn:call "READONLY"
  expect(conn:call("SELECT", database) == "OK", "%s has database %d", node, database)
  local reply, err = conn:call(line)
  conn:close()
  return reply, err
end
local function info(node, name) return node:call("INFO"):match("\n" .. name .. ":([^\r]+)") end
local function offset() return tonumber(info(primary, "master_repl_offset")) end
local function digest(node) return node:call "DEBUG DIGEST" end
local function await_sync(node)
  expect(wait_until(function() return node:replication() == "connected" end, "10s"), "%s is in sync", node)
end

-- The stream has a SELECT (23 bytes) only where the database changes. Each SET has 32 bytes.
call_in(primary, 1, "SET {06S}a 1")
local before = offset()
call_in(primary, 1, "SET {06S}b 1")
expect(offset() - before == 32, "no SELECT in the same database: %d bytes", offset() - before)
call_in(primary, 2, "SET {06S}a 2")
expect(offset() - before == 32 + 23 + 32, "one SELECT for another: %d bytes", offset() - before)

-- Transactions, scripts, MOVE, COPY and expiry reach the replica in the right database.
local conn = primary:connect()
for _, line in ipairs { "MULTI", "SET {06S}m 0", "SELECT 3", "SET {06S}m 3", "EXEC" } do conn:call(line) end
conn:call("EVAL", "redis.call('SELECT', 1) redis.call('SET', KEYS[1], 's')", 1, "{06S}s")
expect(conn:call "GET {06S}m" == "3", "a script does not change its caller's database")
expect(conn:call "MOVE {06S}m 0" == 0 and conn:call "MOVE {06S}m 2" == 1, "MOVE does not overwrite")
expect(call_in(primary, 2, "COPY {06S}a {06S}a DB 3") == 1, "COPY to the same name in another database")
conn:call "SET {06S}short 1 PX 50"
wait "500ms"
expect(call_in(replica, 1, "GET {06S}s") == "s" and call_in(replica, 2, "GET {06S}m") == "3", "the replica has them")
expect(call_in(replica, 3, "DBSIZE") == 1 and info(primary, "expired_keys") == "1", "the expiry cycle visits database 3")
expect(digest(replica) == digest(primary), "equal after the stream")

-- A replica that restarts from its RDB file continues in the database that the stream had selected.
replica:call "SAVE"
replica:kill()
conn:call "SET {06S}late 1"
replica:restart()
await_sync(replica)
wait "100ms"
expect(info(primary, "sync_partial_ok") == "1" and call_in(replica, 3, "GET {06S}late") == "1", "a partial resynchronization")

-- A full synchronization and both kinds of files have all databases.
local all = digest(primary)
local second = node { node_timeout = "2s", conf = conf }
c:add_node(second, { replica_of = primary })
await_sync(second)
expect(digest(second) == all, "a full synchronization")
primary:call "DEBUG RELOAD"
expect(digest(primary) == all, "an RDB file")
primary:call "CONFIG SET appendonly yes"
wait "300ms"
call_in(primary, 2, "SET {06S}aof 1")
all = digest(primary)
primary:call "DEBUG LOADAOF"
expect(digest(primary) == all, "an append-only file")

-- A replica with too few databases exits when it loads the file.
local small = node { node_timeout = "2s", conf = "cluster-databases 2" }
small:meet(primary)
wait "1s"
small:replicate(primary)
expect(wait_until(function() return small:status() == "dead" end, "5s"), "it cannot hold database 3")
primary:call("CLUSTER", "FORGET", small:id())
wait "2s"

-- An open slot refuses MOVE; the source cannot give the slot up while any database has keys in it.
c.n2:call("CLUSTER", "SETSLOT", 0, "IMPORTING", primary:id())
primary:call("CLUSTER", "SETSLOT", 0, "MIGRATING", c.n2:id())
expect(select(2, call_in(primary, 1, "MOVE {06S}a 0")):find "^TRYAGAIN", "MOVE in an open slot")
primary:migrate(c.n2, "{06S}m")
expect(primary:call "CLUSTER COUNTKEYSINSLOT 0" == 0 and call_in(primary, 1, "CLUSTER COUNTKEYSINSLOT 0") == 3, "counts are by database")
expect(primary:call("CLUSTER", "SETSLOT", 0, "NODE", c.n2:id()) == nil, "SETSLOT sees all databases")
expect(primary:migrate_keys(c.n2, 0) == "OK" and digest(c.n2) == all, "migrate_keys moves all databases")
c:fix()

-- So does a reshard.
c:reshard { from = c.n2, to = c.n3, slots = 1 }
wait "100ms"
expect(digest(c.n3) == all and digest(c:replicas_of(c.n3)[1]) == all, "the keys have arrived")
expect(digest(replica) == digest(c.n2) and info(replica, "db1") == nil, "and have left")
call_in(c.n3, 1, "FLUSHDB")
expect(info(c.n3, "db1") == nil and info(c.n3, "db2"), "FLUSHDB empties one database")
c.n3:call "FLUSHALL"
expect(info(c.n3, "db2") == nil, "FLUSHALL all")

-- A standalone node of any version saves all its databases, and evicts from them.
local alone = node { conf = "cluster-enabled no\ndatabases 20" }
conn = alone:connect()
for _, line in ipairs { "SELECT 19", "SET k v", "SAVE" } do conn:call(line) end
alone:kill()
alone:restart()
wait "1s"
expect(call_in(alone, 19, "GET k") == "v", "after a restart")
alone:call "CONFIG SET maxmemory-policy allkeys-lru maxmemory 1"
expect(call_in(alone, 19, "DBSIZE") == 0, "evicted")
