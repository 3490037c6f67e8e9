-- Each version has its own directives and defaults, also after an upgrade or a rollback.
local c = cluster { primaries = 3, formed = true, lazyfree_lazy_expire = false, lazyfree_lazy_user_del = true }
local function get(node, name) return node:call("CONFIG", "GET", name)[2] end
local function restart(node, profile)
  node:restart { profile = profile }
  wait "100ms"
end

expect(get(c.n1, "repl-backlog-size") == "1048576" and get(c.n1, "primaryauth") == nil, "Redis 7.0 has its own")
restart(c.n1, "valkey-9.1")
expect(get(c.n1, "repl-backlog-size") == "10485760" and get(c.n1, "lazyfree-lazy-eviction") == "yes", "an upgrade brings Valkey's defaults")
expect(get(c.n1, "lazyfree-lazy-expire") == "no", "a value in the file stays, although it was the old default")

c.n1:call "CONFIG REWRITE"
restart(c.n1, "redis-8.6")
expect(get(c.n1, "repl-backlog-size") == "1048576" and get(c.n1, "lazyfree-lazy-eviction") == "no", "CONFIG REWRITE writes no defaults")
expect(get(c.n1, "lazyfree-lazy-user-del") == "yes", "a value in the file stays, although it was Valkey's default")
c.n1:kill() -- Redis 8 and Valkey do not work in one cluster

-- Valkey rewrites masterauth as primaryauth, which Redis does not know.
restart(c.n2, "valkey-9.1")
c.n2:call "CONFIG SET masterauth secret"
c.n2:call "CONFIG REWRITE"
c.n2:restart()
wait "100ms"
expect(get(c.n2, "primaryauth") == "secret" and get(c.n2, "masterauth") == "secret", "both names have the value")
restart(c.n2, "redis-7.0")
expect(c.n2:status() == "dead", "Redis refuses the file")

local ok, err = pcall(node, { cluster_databases = 4 })
expect(not ok and tostring(err):find("choose the profile \"valkey-9.2\"", 1, true), "the error names the version: %s", err)
expect(get(node { profile = "valkey-9.1", cluster_databases = 4 }, "cluster-databases") == "4", "which accepts the option")
local old = node { conf = "cluster-manual-failover-timeout 9000\ntls-port 0\ntls-ciphers HIGH" }
expect(old:call "PING" == "PONG", "Redis 7.0 accepts the directives of rules that a scenario can switch on, and TLS that is off")
local renamed = node { profile = "valkey-9.1", conf = "rename-command hexpire \"\"\nuser app on nopass alldbs -@all +client|setinfo" }
expect(renamed:call "ACL LIST"[1]:find "alldbs %-@all %+client|setinfo$", "users and renames may name newer commands")

-- The policies of Redis 8.6 that evict the key that was modified least recently.
local cache = node { profile = "redis-8.6", cluster_enabled = false, maxmemory_policy = "allkeys-lrm" }
local value = ("x"):rep(200000)
for _, key in ipairs { "read", "written" } do cache:call("SET", key, value) end
wait "3s"
cache:call "APPEND written y"
wait "3s"
cache:call "STRLEN read"
expect(cache:call "OBJECT IDLETIME read" >= 6 and cache:call "OBJECT IDLETIME written" <= 4, "only a write resets the idle time")
cache:call("CONFIG", "SET", "maxmemory", tonumber(cache:call "INFO memory":match "used_memory:(%d+)") - 50000)
expect(cache:call "EXISTS read" == 0 and cache:call "EXISTS written" == 1, "the key that was only read is evicted")
