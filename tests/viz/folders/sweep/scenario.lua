local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = setting("T", "1s") }
c:client { name = "shop", rate = 10 }
wait "1s"
c.n1:kill()
local took = wait_until(function() return c:owner(0) end, "20s")
report("took", took)
expect(took < "3s", "the failover is quick")
