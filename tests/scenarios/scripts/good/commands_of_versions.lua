-- Commands that a version defines differently, those that are not simulated, and the INFO fields of the newer versions.
local function error_of(_, err) return err or "" end
local function start(profile)
  local c = cluster { primaries = 3, formed = true, profile = profile, key_load_delay = 1000, loading_process_events_interval_bytes = 1024 }
  return c[1]
end
local old, redis, valkey = start "redis-7.0", start "redis-8.6", start "valkey-9.1"
wait "1s"

expect(error_of(redis:call "VCARD bar") == "ERR Slotscope does not simulate 'vcard'", "a missing command says so")
expect(error_of(valkey:call "VCARD bar"):find "^ERR unknown command", "but only in a version that has it")
expect(error_of(redis:call "XADD bar MAXLEN 5 KEEPREF * f v"):find "the option 'keepref' of 'xadd'", "so does a missing option")
expect(redis:call "XADD bar MAXLEN 5 * keepref acked", "a field of that name is no option")
local conn = redis:connect()
conn:call "MULTI"
conn:call "VCARD bar"
expect(error_of(conn:call "EXEC"):find "^EXECABORT", "a transaction does not run without the missing command")

local pop = { "EVAL", "return redis.call('BLPOP', KEYS[1], 0)", 1, "{bar}list" }
expect(error_of(old:call(table.unpack(pop))):find "not allowed from script", "Redis 7.0 refuses BLPOP in a script")
expect(error_of(valkey:call(table.unpack(pop))) == "", "later versions run it without blocking")

-- Two clients wait for three keys, and one watches two.
local function field(name) return tonumber(valkey:call "INFO everything":match("\n" .. name .. ":(%d+)")) end
for _, keys in ipairs { "{bar}a {bar}b", "{bar}b {bar}c" } do
  local waiter = valkey:connect()
  spawn(function() waiter:call("BLPOP " .. keys .. " 1") end)
end
local watcher = valkey:connect()
watcher:call "WATCH {bar}a {bar}d"
wait "100ms"
expect(field "total_blocking_keys" == 3 and field "total_blocking_keys_on_nokey" == 0, "each blocking key counts once")
expect(field "watching_clients" == 1 and field "total_watched_keys" == 2, "watched keys are counted")
valkey:call "ACL SETUSER app on >pw ~a* +get"
local app = valkey:connect()
for _, line in ipairs { "AUTH app wrong", "AUTH app pw", "GET bar", "GET bar", "SET bar 1" } do app:call(line) end
expect(field "acl_access_denied_auth" == 1 and field "acl_access_denied_key" == 2 and field "acl_access_denied_cmd" == 1, "so are refusals")
wait "2s"

local function sent_after_reset(server)
  local admin = server:connect()
  for _, line in ipairs { "MULTI", "CONFIG RESETSTAT", "CLUSTER INFO" } do admin:call(line) end
  return tonumber(admin:call "EXEC"[2]:match "cluster_stats_messages_sent:(%d+)")
end
expect(sent_after_reset(valkey) == 0 and sent_after_reset(redis) > 0, "only Valkey resets the counters of the bus")

for _, server in ipairs { old, redis, valkey } do
  server:call "DEBUG POPULATE 1000 {bar} 100"
  server:call "SAVE"
end
for _, server in ipairs { old, redis, valkey } do server:restart() end
wait "200ms"
expect(error_of(old:call "CLUSTER SLOTS"):find "^LOADING Redis", "Redis 7.0 gives no slot map while it loads")
expect(redis:call "CLUSTER SLOTS" and error_of(redis:call "CLUSTER NODES"):find "^LOADING Redis", "Redis 8.6 gives only the map")
expect(valkey:call "CLUSTER NODES" and error_of(valkey:call "PING"):find "^LOADING Valkey", "Valkey also lists the nodes")
