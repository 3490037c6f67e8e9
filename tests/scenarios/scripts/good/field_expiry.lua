-- The times of hash fields reach replicas, disks and other shards, in the formats of each version.
local function bytes(hex)
  return (hex:gsub("..", function(pair) return string.char(tonumber(pair, 16)) end))
end

-- From DUMP on Redis 8.6.2 and Valkey 9.1.0: a small and a large hash whose field "a" expires, a set, a sorted set, a stream.
local PAYLOADS = {
  ["redis-8.6"] = {
    "1905409452a303000026260000000600816202817802f400409452a3030000098161020101f405409452a303000009ff0d00835e46dd5717f75c",
    "1805409452a303000001010161c3094046017676e039000176760d0061d977759f93f892",
    "140d0d0000000200816102816202ff0d00c19a3e74b389481d",
    "110f0f000000020081620283312e3104ff0d00ed8968a0ea9def57",
    "1a0110000000000000000100000000000000011d1d0000000a0001010001010181610200010201000100018162020401ff01010101010000010040644064"
      .. "0000000d001134b59e642b1609",
  },
  ["valkey-9.1"] = {
    "16020161c00105409452a30300000162017800409452a303000050003eb7fd5b74496103",
    "16010161c3094046017676e0390001767605409452a30300005000b3a29a87eedb803a",
    "140d0d0000000200816102816202ff5000ac197e562a6e5829",
    "110f0f000000020081620283312e3104ff5000800a2882737aff63",
    "150110000000000000000100000000000000011d1d0000000a0001010001010181610200010201000100018162020401ff0101010101000001005000"
      .. "d3b947be76f36d39",
  },
}

local function time_of(connection, key, field) return connection:call("HPEXPIRETIME", key, "FIELDS", 1, field)[1] end

local function stat(node, pattern) return tonumber(node:call "INFO":match(pattern)) end

local function check_payloads(node, version)
  for i, hex in ipairs(PAYLOADS[version]) do
    local done, why = node:call("RESTORE", "{b}restored", 0, bytes(hex), "REPLACE")
    expect(done, "payload %d is restored: %s", i, why)
    expect(i > 2 or time_of(node, "{b}restored", "a") == 4000000000005, "payload %d has the time", i)
    -- Redis 8.6.2 has not updated the earliest time of the first hash, and neither version reads it.
    local from = version == "redis-8.6" and i == 1 and 10 or 1
    expect(node:call "DUMP {b}restored":sub(from, -9) == bytes(hex):sub(from, -9), "payload %d is written as it was read", i)
  end
  node:call "DEL {b}restored"
end

for _, version in ipairs { "redis-8.6", "valkey-9.1" } do
  step(version)
  local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", formed = true, profile = version, conf = "appendonly yes" }
  local primary, target = c:owner(3300), c:owner(9000)
  local replica = c:replicas_of(primary)[1]
  local reader = replica:connect()
  reader:call "READONLY"
  check_payloads(primary, version)

  primary:call "HSETEX b EX 1000 FIELDS 2 long 1 count 1"
  primary:call "HSETEX b PX 300 FIELDS 1 short 1"
  primary:call "HINCRBYFLOAT b count 0.5"
  primary:call "COPY b {b}copy"
  primary:call "RENAME {b}copy {b}renamed"
  local time = time_of(primary, "b", "long")
  primary:call "CLIENT PAUSE 1000 WRITE"
  wait "600ms"
  expect(time_of(reader, "b", "count") == time and time_of(reader, "{b}renamed", "long") == time, "the replica has the same times")
  expect(reader:call "HGET b short" == nil and primary:call "HGET b short" == nil, "an expired field is hidden")
  expect(reader:call "HLEN b" == 3 and primary:call "HLEN b" == 3, "a paused primary does not delete it")
  wait "1s"
  expect(reader:call "HLEN b" == 2 and reader:call "HLEN {b}renamed" == 2, "the cycle has propagated HDEL")
  expect(stat(primary, version == "redis-8.6" and "expired_subkeys:(%d+)" or "expired_fields:(%d+)") == 2, "INFO counts the fields")
  expect(stat(primary, "db0:%S*=(%d+)\r") == 2, "INFO counts the hashes")

  primary:call "HSETEX {b}gone PX 1500 FIELDS 1 last 1"
  replica:failover()
  wait "3s"
  expect(c:owner(3300) == replica and primary:call("CLUSTER", "COUNTKEYSINSLOT", 3300) == 2, "the new primary expires the last field")

  replica:call "BGREWRITEAOF"
  wait "500ms"
  replica:call "HPEXPIRE b 500000 FIELDS 1 count"
  local count_time = time_of(replica, "b", "count")
  replica:call "DEBUG LOADAOF"
  expect(time_of(replica, "b", "long") == time and time_of(replica, "b", "count") == count_time, "both parts of the file have times")

  c:move_slot(3300, target)
  expect(time_of(target, "b", "long") == time, "MIGRATE keeps the time")
  if version == "redis-8.6" then
    replica:call "CLUSTER MIGRATION IMPORT 3300 3300"
  else
    target:call("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", 3300, 3300, "NODE", replica:id())
  end
  wait "2s"
  expect(c:owner(3300) == replica and time_of(replica, "b", "long") == time, "an atomic migration keeps the time")
end
