-- The limit on memory holds for commands of clients, not for what is loaded at the start: a node that has more keys than maxmemory allows
-- comes back with all of them, and refuses further ones. Measured with redis-server 7.0.15.
local c = cluster { primaries = 3, node_timeout = "5s", appendonly = true, formed = true }
local shop = c:client { name = "shop", rate = 100, keys = "{06S}{1..300}", in_order = true, limit = 300 }
wait "5s"
expect(shop.acked == 300 and c.n1:call "DBSIZE" == 300, "all are written")
expect(c.n1:call "CONFIG SET maxmemory 1mb" == "OK" and c.n1:call "CONFIG REWRITE" == "OK", "a limit, also for the next start")
expect(select(2, c.n1:call "SET {06S} 1"):find "OOM", "n1 takes nothing more")

c.n1:restart()
expect(c.n1:wait_ready "20s", "n1 is back")

expect(c.n1:call "CONFIG GET maxmemory"[2] == "1048576", "with its limit")
expect(c.n1:call "DBSIZE" == 300, "and with %s keys", c.n1:call "DBSIZE")
expect(select(2, c.n1:call "SET {06S} 1"):find "OOM", "it takes nothing more")
