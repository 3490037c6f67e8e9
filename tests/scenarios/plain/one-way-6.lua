title "A primary can hear but not speak"
local c = cluster { primaries = 3, replicas = 1, node_timeout = "5s", formed = true }
c:client { name = "shop", rate = 100 }
wait "5s"
one_way(c.n1, { c.n2, c.n3, c.n4, c.n5, c.n6 })
wait "15s"
heal()
wait "10s"
