-- A node whose clients keep it busy all the time runs its timers, too: it pings, saves, and notices who is dead.
local c = cluster { replicas = 1, node_timeout = "2s", formed = true, save = "1 1000" }
local crowd = c:client { loops = 50, keys = "{06S}:{1..1000}" } -- all on n1
wait "1s"
expect(crowd.acked > 40000, "%d writes in a second: it has no time left", crowd.acked)
local pings = c.n1:info().cluster_stats_messages_ping_sent
wait "2s"
expect(c.n1:info().cluster_stats_messages_ping_sent > pings, "it pings")
expect(wait_until(function() return c.n1:call "LASTSAVE" > 1767125600 end, "10s"), "its save points are looked at, and the child ends")
c.n2:kill()
local took = wait_until(function() return c.n1:sees(c.n2).pfail or c.n1:sees(c.n2).fail end, "10s")
expect(took and took < "4s", "n1 suspects n2 after %s", took)
expect(wait_until(function() return c:owner(8000) end, "10s"), "a replica has taken over")
crowd:stop()
