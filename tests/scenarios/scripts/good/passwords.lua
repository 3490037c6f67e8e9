-- requirepass and masterauth (protocol.md §10.6).
local c = cluster { primaries = 3, replicas = 1, node_timeout = "1s", requirepass = "secret", masterauth = "secret",
                    repl_diskless_sync_delay = 0 }
c:create()
wait "8s"
local n = c.n1
local replica = c:replicas_of(n)[1]
expect(replica:replication() == "connected", "the replica knows the password")
local _, why = n:call "PING"
expect(why == "NOAUTH Authentication required.", "a stranger: %s", why)
local conn = n:connect()
_, why = conn:call "AUTH wrong"
expect(why == "WRONGPASS invalid username-password pair or user is disabled.", "%s", why)
_, why = conn:call "HELLO 3"
expect(why:find "^NOAUTH HELLO must be called", "%s", why)
expect(conn:call "AUTH secret" == "OK" and conn:call "PING" == "PONG", "with the password")
expect(conn:call "RESET" == "RESET" and not conn:call "PING", "RESET forgets it")
expect(conn:call "HELLO 2 AUTH default secret" ~= nil, "HELLO takes it, too")

-- CONFIG REWRITE keeps it for the next start
local other = replica:connect()
other:call "AUTH secret"
expect(other:call "CONFIG SET masterauth wrong requirepass new" == "OK" and other:call "CONFIG REWRITE" == "OK", "changed")
replica:restart()
wait "5s"
expect(replica:replication() ~= "connected", "a wrong masterauth: no synchronisation")
other = replica:connect()
expect(other:call "AUTH new" == "OK" and other:call("CONFIG", "GET", "masterauth")[2] == "wrong", "redis.conf has it")
other:call "CONFIG SET masterauth secret"
wait "3s"
expect(replica:replication() == "connected", "the right one heals it")
