title "A planned failover"
local c = cluster { primaries = 3, replicas = 1, formed = true }
c:client { name = "shop", rate = 500 }
wait "5s"
c:replicas_of(c.n1)[1]:failover()
wait "10s"
