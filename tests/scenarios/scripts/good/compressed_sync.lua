-- A replica replies LOADING only if the RDB file reaches loading-process-events-interval-bytes (protocol.md §10.2).
-- The outcomes are those of Redis 8.6.2.
local noise = {}
for i = 1, 20000 do noise[i] = string.char(math.random(97, 122)) end -- longer than the window of LZF

local CASES = {
  { name = "repeated", value = ("A"):rep(2000000), compression = "yes", refuses = false },
  { name = "uncompressed", value = ("A"):rep(2000000), compression = "no", refuses = true },
  { name = "noise", value = table.concat(noise):rep(100), compression = "yes", refuses = true },
}
local c = cluster { primaries = 3, formed = true, conf = "repl-diskless-sync-delay 0", profile = "redis-8.6" }
local primary = c.nodes[1]

for _, case in ipairs(CASES) do
  primary:call("CONFIG", "SET", "rdbcompression", case.compression)
  primary:call("SET", "{06S}", case.value)
  local replica = node { profile = "redis-8.6" }
  replica:meet(primary)
  wait "2s"
  replica:replicate(primary)
  local conn, refused = replica:connect(), false
  for _ = 1, 2000 do
    local size, problem = conn:call "DBSIZE"
    if size == 1 then break end
    refused = refused or tostring(problem):find "^LOADING" ~= nil
    wait "1ms"
  end
  expect(conn:call "DBSIZE" == 1, case.name .. ": the replica has the key")
  expect(refused == case.refuses, case.name .. ": LOADING as on a real server")
end

-- Every type and database is measured.
local valkey = { primaries = 3, formed = true, prefix = "v", profile = "valkey-9.1", conf = "cluster-databases 2\nrepl-diskless-sync-delay 0" }
primary = cluster(valkey).nodes[1]
local writer = primary:connect()
for _, command in ipairs { "SADD {06S}i 1", "SADD {06S}s a", "ZADD {06S}z 1.5 a", "RPUSH {06S}l a", "XADD {06S}x * a b",
  "HSETEX {06S}h EX 100 FIELDS 1 a b", "SELECT 1", "SETRANGE {06S} 3000000 a" } do
  assert(writer:call(command))
end
local replica = node { profile = valkey.profile, conf = valkey.conf }
replica:meet(primary)
wait "2s"
replica:replicate(primary)
for _ = 1, 2000 do
  if assert(replica:call "DBSIZE") > 0 then break end
  wait "1ms"
end
expect(replica:call "DBSIZE" == 6, "all types are loaded without a LOADING reply")
