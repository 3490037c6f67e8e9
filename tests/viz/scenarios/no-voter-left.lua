-- The only voter crashes. Its replica prepares one election after another, and gets no vote.
local c = cluster { primaries = 3, node_timeout = "2s", repl_diskless_sync_delay = 0 }
c.n1:addslotsrange(0, 16383)
c.n2:meet(c.n1)
c.n3:meet(c.n1)
wait_until(function() return c:converged() end, "20s")
c.n2:replicate(c.n1)
wait "3s"
on("election_delayed", function(e) say("*%s* will ask for votes in %s.", e.node, e.delay) end)
c.n1:kill()
wait "16s"
expect(not c:owner(0), "no replica is elected")
