-- A replica of the old version deletes its keys for a copy that it cannot read, and then takes over: the ledger says so.
profile "redis-7.0"
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", formed = true }
local shop = c:client { rate = 50, keys = "{hello}order:{1..100000}", in_order = true }
local replica = c:replicas_of(c.n1)[1]
wait "3s"
shop:stop()
wait "1s"
c.n1:call "SHUTDOWN SAVE"
wait "100ms"
c.n1:restart { profile = "valkey-9.1" }
wait "3s"
expect(replica:replication() == "connected" and replica:call "DBSIZE" == shop.acked, "the old version follows the new one without a copy")
c.n1:call "DEBUG CHANGE-REPL-ID"
c.n1:call "CLIENT KILL TYPE replica"
expect(wait_until(function() return replica:call "DBSIZE" == 0 end, "20s"), "the replica has deleted its keys")
expect(c.n1:call "DBSIZE" == shop.acked, "the primary has all keys")
c.n1:kill()
expect(wait_until(function() return c:owner(866) == replica end, "30s"), "it takes over")
local book = shop:ledger()
expect(book.lost > 100 and book.lost == book.acked and book.by_window[11] == book.lost, "%d of %d are lost in window 11", book.by_window[11], book.acked)
