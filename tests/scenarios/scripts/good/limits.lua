-- What clients may take of a server is bounded (protocol.md §10.6).
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", maxclients = 20, timeout = 2, repl_diskless_sync_delay = 0,
                    client_output_buffer_limit = "normal 1mb 0 0" }
c:create()
wait "10s"
local n = c.n1
local replica = c:replicas_of(n)[1]
local function info(node, section, name) return (node:call("INFO", section):match(name .. ":([%w_]+)")) end

-- 10 connections of the bus, one replica: 9 clients are left
local conns = {}
for i = 1, 9 do conns[i] = n:connect(); expect(conns[i]:call "PING" == "PONG", "client %d is taken", i) end
local _, why = n:call "PING"
expect(why == "ERR max number of clients + cluster connections reached", "one too many: %s", why)
wait "4s"
_, why = conns[1]:call "PING"
expect(why == "connection closed", "idle for more than 2 s: %s", why)
expect(info(n, "stats", "rejected_connections") == "1", "INFO counts it")

_, why = n:call("EVAL", "return string.rep('x', 2000000)", 0)
expect(why == "connection closed", "a reply above the limit closes the connection: %s", why)
expect(#n:call("EVAL", "return string.rep('x', 900000)", 0) == 900000, "a smaller one comes")

expect(n:call "CLIENT KILL TYPE replica" == 1 and info(n, "replication", "connected_slaves") == "0", "the replica is dropped")
wait "1s"
expect(info(n, "replication", "connected_slaves") == "1", "and comes back")
expect(replica:call "CLIENT KILL TYPE master" == 1, "so is the connection to the primary")

_, why = replica:call("EVAL", "return redis.call('flushall')", 0)
expect(why:find "^READONLY", "a replica refuses writes: %s", why)
expect(replica:call "CONFIG SET replica-read-only no" == "OK" and replica:call "FLUSHALL" == "OK", "unless it may")

-- A soft limit: 64 KB for 2 s, beyond what the kernels hold
n:call("CONFIG", "SET", "client-output-buffer-limit", "replica 0 64kb 2", "repl-backlog-size", "16kb")
local full
on("repl_synced", function(e) if e.node == replica then full = e.full end end)
replica:freeze()
n:feed(5000000)
wait "1s"
expect(info(n, "replication", "connected_slaves") == "1", "not yet")
wait "3s"
expect(info(n, "replication", "connected_slaves") == "0", "too long")
replica:thaw()
wait "5s"
expect(full == true, "what waited is lost: a full synchronisation")
