-- An atomic migration of Valkey 9.1 meets maxmemory, ACLs, restarts and new replicas. The outcomes are those of Valkey 9.1.0.
profile "valkey-9.1"
local c = cluster { primaries = 3, replicas = 1, node_timeout = "5s", formed = true, conf = "cluster-databases 4" }
local source, target, replica = c.n1, c.n2, c:replicas_of(c.n2)[1]
local SLOT = 3300 -- of {b}

local function newest(node)
  local list, fields = node:call "CLUSTER GETSLOTMIGRATIONS"[1] or {}, {}
  for i = 1, #list, 2 do fields[list[i]] = list[i + 1] end
  return fields
end

local function migrate(is_held)
  source:call("DEBUG", "SLOTMIGRATION", "PREVENT-PAUSE", is_held and 1 or 0)
  source:call("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", SLOT, SLOT, "NODE", target:id())
  wait "300ms"
end

local function count(node) return node:call("CLUSTER", "COUNTKEYSINSLOT", SLOT) end

local function expect_failure(node, words)
  local move = newest(node)
  expect(move.state == "failed" and move.message:find(words, 1, true), "%s reports %s: %s %s", node, words, move.state, move.message)
end

for i = 1, 100 do source:call("SET", "{b}" .. i, string.rep("x", 1000), "EX", 1000) end

step "The target checks each imported command"
target:call "CONFIG SET maxmemory 1"
migrate()
expect_failure(target, "Ran out of memory (OOM)")
expect_failure(source, "Connection lost to target")
target:call "CONFIG SET maxmemory 0 min-replicas-to-write 2"
migrate()
expect_failure(target, "Failed to process command")
target:call "CONFIG SET min-replicas-to-write 0"
target:call "ACL SETUSER copier on >secret ~* +cluster|syncslots +select +set"
source:call "CONFIG SET masteruser copier masterauth wrong"
migrate()
expect_failure(source, "Failed to AUTH to target node: -WRONGPASS")
source:call "CONFIG SET masterauth secret"
migrate()
expect_failure(target, "Failed to process command")
expect(target:call "ACL LOG 1"[1][8] == "pexpireat" and count(target) == 0, "PEXPIREAT is denied, and the keys are deleted")
target:call "ACL SETUSER copier +@write"

step "Only the source evicts or expires imported keys"
source:call "DEBUG SET-ACTIVE-EXPIRE 0"
source:call "SET {b}old 1 PX 1"
migrate(true)
target:call "SET {c}own 1"
local scan = target:call "SCAN 0"
expect(scan[1] == "0" and #scan[2] == 1, "imported keys do not count as work of SCAN: %s", scan)
target:call "CONFIG SET maxmemory-policy allkeys-lru maxmemory 1"
wait "1s"
expect(count(target) == 101 and target:call "DBSIZE" == 0, "only the target's own key is evicted")
target:call "CONFIG SET maxmemory 0"
source:call "DEBUG SET-ACTIVE-EXPIRE 1"
wait "2s"
expect(count(target) == 100, "the source has propagated its DEL")

step "A replica learns of the import from its RDB file, or from a full synchronization"
replica:call "SAVE"
for _, deletes in ipairs { false, true } do
  replica:restart { delete_data = deletes }
  wait "8s"
  expect(newest(replica).state == "occurring-on-primary" and count(replica) == 100 and replica:call "DBSIZE" == 0, "the keys are hidden")
end

step "A target that restarts deletes the keys"
target:call "SAVE"
target:restart()
wait "8s"
expect_failure(target, "Process restarted")
expect(count(target) == 0 and count(replica) == 0, "on its replica, too")
source:call 'CONFIG SET masteruser "" masterauth ""'

step "SYNCSLOTS from an ordinary client"
local name, conn = string.rep("a", 40), target:connect()
local _, err = conn:call("CLUSTER", "SYNCSLOTS", "ESTABLISH", "SOURCE", c.n3:id(), "NAME", name, "SLOTSRANGE", SLOT, SLOT)
expect(err == "ERR Target node does not agree about current slot ownership", "%s", err)
expect(conn:call("CLUSTER", "SYNCSLOTS", "ESTABLISH", "SLOTSRANGE", SLOT, SLOT, "NAME", name, "SOURCE", source:id()) == "OK", "any order")
_, err = conn:call "CLUSTER SYNCSLOTS PAUSED"
expect(err == "connection closed", "%s", err)
expect_failure(target, "Unexpected state machine transition")

step "The pause lasts at least 2 s after the grant"
source:call "CONFIG SET cluster-manual-failover-timeout 100"
target:call "DEBUG SLOTMIGRATION PREVENT-FAILOVER 1"
migrate()
wait "1s"
expect(source:call "INFO clients":find "paused_reason:slot_migration_in_progress\r\npaused_actions:write", "INFO gives the reason")
wait "1s"
expect_failure(source, "Unpaused before migration completed")
target:call "DEBUG SLOTMIGRATION PREVENT-FAILOVER 0"
source:call "CONFIG SET cluster-manual-failover-timeout 5000"

step "Values of every type arrive, in every database"
conn = source:connect()
conn:call "SELECT 3"
for i = 1, 70 do
  conn:call("RPUSH", "{b}list", i)
  conn:call("SADD", "{b}set", "m" .. i)
  conn:call("ZADD", "{b}zset", i / 3, "m" .. i)
  conn:call("HSET", "{b}hash", i, "v")
  conn:call("XADD", "{b}stream", i .. "-1", "f", i)
end
conn:call "HEXPIRE {b}hash 1000 FIELDS 2 5 66"
conn:call "XGROUP CREATE {b}stream g 0"
conn:call "XGROUP CREATECONSUMER {b}stream g idle"
conn:call "XREADGROUP GROUP g reader COUNT 2 STREAMS {b}stream >"
conn:call "XGROUP CREATE {b}empty g $ MKSTREAM"
migrate(true)
conn:call "SET {b}late 3"
source:call "SET {b}late 0"
local digest = source:call "DEBUG DIGEST"
source:call "DEBUG SLOTMIGRATION PREVENT-PAUSE 0"
wait "1s"
expect(c:owner(SLOT) == target and target:call "DEBUG DIGEST" == digest and replica:call "DEBUG DIGEST" == digest, "the data is the same")
expect(conn:call "DBSIZE" == 0, "the source has deleted it")
conn = target:connect()
conn:call "SELECT 3"
local group = conn:call "XINFO GROUPS {b}stream"[1]
expect(group[4] == 2 and group[6] == 2 and group[8] == "2-1", "consumers and pending entries: %s", group)
expect(conn:call "HTTL {b}hash FIELDS 1 66"[1] > 990, "a hash field keeps its expiry")

step "After the grant the source accepts the target's claim, although its own epoch is higher"
source, target = target, source
target:call "DEBUG SLOTMIGRATION PREVENT-FAILOVER 1"
migrate()
cut(target, { c.n3, c.n4, c.n5, c.n6 })
local partition = cut(target, source)
for _, node in ipairs { c.n3, source } do
  expect(node:call "CLUSTER BUMPEPOCH":find "BUMPED", "%s has the highest epoch", node)
  wait "1s"
end
target:call "DEBUG SLOTMIGRATION PREVENT-FAILOVER 0"
partition:heal()
wait "2s"
expect(newest(source).state == "success" and source:owner(SLOT) == target and source:epoch() > target:epoch(), "the slot has moved")
