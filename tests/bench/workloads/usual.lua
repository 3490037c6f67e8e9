-- A usual scenario: a primary loses power under load, and returns. Setting: nodes.
local c = cluster { primaries = setting("nodes", 6) // 2, replicas = 1, keys = 20000, node_timeout = "5s" }
c:client { name = "shop", rate = 150, keys = "key:{1..20000}" }
wait "10s"
c.n1:power_off()
wait "20s"
c.n1:restart()
wait "10s"
