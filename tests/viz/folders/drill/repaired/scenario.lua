local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = "1s", zones = { "a", "b" } }
c.n4:kill()
wait "2s"
