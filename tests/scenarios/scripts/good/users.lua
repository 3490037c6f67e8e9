-- Users of redis.conf and of ACL SETUSER; replies as redis-server 7.0.15 gave them.
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", conf = [[
include /etc/redis/common.conf
aclfile "/etc/redis/users.acl"
include /etc/redis/conf.d/*.conf
]], files = {
  ["common.conf"] = "repl-diskless-sync-delay 0\nmasteruser sync\nmasterauth between-us",
  ["users.acl"] = [[
user default on >secret ~* &* +@all
user app on >apppw ~* +@all -@dangerous
user cache on >ropw ~{06S}cache:* resetchannels -@all +@read +ping +config|get
user sync on >between-us +psync +replconf +ping
]],
  ["conf.d/10-limits.conf"] = "maxclients 500",
} }
c:create()
wait "2s"
local n = c:owner(0)
local function as(user, password)
  local conn = n:connect()
  expect(conn:call("AUTH", user, password) == "OK", "%s", user)
  return conn
end
local function refused(conn, line, want)
  local reply, why = conn:call(line)
  expect(reply == nil and why == want, "%s: %s", line, why)
end

local admin, app, cache = as("default", "secret"), as("app", "apppw"), as("cache", "ropw")
expect(c:replicas()[1]:replication() == "connected", "replicas are the user sync")
expect(admin:call "CONFIG GET maxclients"[2] == "500", "a file by its pattern")
refused(n, "PING", "NOAUTH Authentication required.")
refused(n:connect(), "AUTH app wrong", "WRONGPASS invalid username-password pair or user is disabled.")
expect(app:call "ACL WHOAMI" == "app" and app:call "SET {06S}a 1" == "OK", "app writes")
refused(app, "FLUSHALL", "NOPERM this user has no permissions to run the 'flushall' command")
refused(app, "CONFIG GET port", "NOPERM this user has no permissions to run the 'config|get' command")
local _, why = app:call("EVAL", "return redis.call('flushall')", "0")
expect(why:find "^ERR The user executing the script can't run this command or subcommand", "%s", why)
refused(cache, "GET {06S}a", "NOPERM this user has no permissions to access one of the keys used as arguments")
refused(cache, "SET {06S}cache:1 1", "NOPERM this user has no permissions to run the 'set' command")
expect(cache:call "CONFIG GET port"[2] == "6379" and cache:call "GET {06S}cache:1" == nil, "what it may")

expect(admin:call "ACL LIST"[1] == "user app on #71d3d4e36cf4bc4309fd7390ba79fc6a1d03d8d7b45ef26f04bcdff3ff116868 ~* resetchannels +@all -@dangerous", "as a line of redis.conf")
expect(admin:call "ACL SETUSER b reset on %R~x* %W~y %RW~z &x &y +config -config|set +get +set -get" == "OK", "made")
expect(admin:call "ACL LIST"[2] == "user b on sanitize-payload %R~x* %W~y ~z resetchannels &x &y -@all +config -config|set +set", "%s", admin:call "ACL LIST"[2])
expect(admin:call "ACL DRYRUN b SET y 1" == "OK", "%s", admin:call "ACL DRYRUN b SET y 1")
expect(admin:call "ACL DRYRUN b SET x 1" == "This user has no permissions to access the 'x' key", "not this")
refused(admin, "ACL SETUSER b +nosuch", "ERR Error in ACL SETUSER modifier '+nosuch': Unknown command or category name in ACL")
refused(admin, "ACL DELUSER b default", "ERR The 'default' user cannot be removed")
expect(admin:call "ACL DELUSER app" == 1, "removed")
_, why = app:call "PING"
expect(why == "connection closed", "and its connections with it: %s", why)
expect(admin:call "CONFIG REWRITE" == "OK", "kept")
n:restart()
n:wait_ready "10s"
admin = as("default", "secret")
expect(#admin:call "ACL USERS" == 4, "b is there, app is not")
