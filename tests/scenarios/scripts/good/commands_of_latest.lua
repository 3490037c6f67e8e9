-- Where Redis 8.12.2 and Valkey 9.2.2 reply differently from earlier releases of their families.
local function error_of(_, err) return err or "" end
local function start(profile)
  local c = cluster { primaries = 3, formed = true, profile = profile, key_load_delay = 1000, loading_process_events_interval_bytes = 1024 }
  return c[1]
end
local old, redis6, redis, valkey1, valkey = start "redis-7.0", start "redis-8.6", start "redis-8.12", start "valkey-9.1.0", start "valkey-9.2"
wait "1s"

expect(error_of(old:call "COPY bar {bar}2 DB 1 junk") == "ERR syntax error", "Redis 7.0 reads all options of COPY first")
expect(error_of(old:call "COPY bar {bar}2 DB 1"):find "^ERR Copying to another", "and then refuses the database")

expect(error_of(redis:call "ARLEN bar") == "ERR Slotscope does not simulate 'arlen'", "a later command says that it is missing")
expect(error_of(redis6:call "ARLEN bar"):find "^ERR unknown command", "but only in a release that has it")
expect(redis:call "ACL SETUSER app -@array -zmove" and valkey:call "ACL SETUSER app -@pathhash", "ACL rules can name it")
expect(error_of(old:call "ACL SETUSER app -@array") ~= "", "Redis 7.0 lacks the category")
expect(error_of(redis:call "ZUNION 1 bar AGGREGATE COUNT"):find "the option 'count'", "a later option says that it is missing")
expect(error_of(redis:call "ZUNION 2 {count}1 count"):find "simulate" == nil, "a key of that name is no option")

expect(valkey:call "ZADD {bar}z 0x10 a" == 1 and error_of(valkey1:call "ZADD {bar}z 0x10 a") ~= "", "Valkey 9.2 reads hexadecimal scores")
expect(valkey:call "SISMEMBER {bar}none a XX" == -1, "XX tells a missing set from a missing member")
valkey:call "HSETEX {bar}h EX 100 FIELDS 1 a 1"
expect(valkey:call "OBJECT ENCODING {bar}h" == "listpack", "a field that expires keeps the compact encoding")
local conn = valkey:connect()
for _, case in ipairs { { "EXEC junk", "invalid check condition" }, { "EXEC NX bar", "the option 'nx' of 'exec'" } } do
  conn:call "MULTI"
  conn:call "SET bar 1"
  expect(error_of(conn:call(case[1])):find(case[2]), "%s is refused", case[1])
  expect(conn:call "EXISTS bar" == 0, "%s discards the transaction", case[1])
end

for _, server in ipairs { redis6, redis } do
  server:call "DEBUG POPULATE 1000 {bar} 100"
  server:call "SAVE"
  server:call "CONFIG SET maxmemory 1"
end
expect(error_of(redis:connect():call "SSUBSCRIBE bar"):find "^OOM", "Redis 8.12 refuses a subscription above maxmemory")
expect(error_of(redis6:connect():call "SSUBSCRIBE bar") == "", "Redis 8.6 does not")
redis6:restart()
redis:restart()
wait "200ms"
expect(redis:call "CLUSTER NODES" and error_of(redis:call "PING"):find "^LOADING", "Redis 8.12 lists the nodes while it loads")
expect(error_of(redis6:call "CLUSTER NODES"):find "^LOADING", "Redis 8.6 does not")
