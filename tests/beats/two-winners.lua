-- A replica that is cut off takes over from n1, which the other replica has replaced with a higher epoch. Then a third
-- replica restarts with an empty disk.
local c = cluster { primaries = 3, replicas = 2, node_timeout = "2s", keys = 6000 }
c:client { name = "orders", rate = 100 }
local replica = c:replicas_of(c.n1)[2]
wait "1s"
local partition = isolate(replica)
c.n2:call "CLUSTER BUMPEPOCH"
wait "1s"
c.n1:kill()
wait "6s"
replica:failover { takeover = true }
wait "2s"
partition:heal()
wait "2s"
c:replicas_of(c.n2)[1]:restart { wipe = true }
wait "6s"
