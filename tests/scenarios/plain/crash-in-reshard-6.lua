title "The source crashes during a reshard"
local c = cluster { primaries = 3, replicas = 1, node_timeout = "5s", keys = 100000 }
c:client { name = "shop", rate = 200, keys = "key:{1..100000}" }
wait "5s"
c:reshard { slots = 2000, from = c.n1, to = c.n2, background = true }
wait "2s"
c.n1:kill()
wait "20s"
c.n1:restart()
wait "10s"
c:fix()
wait "5s"
