-- The target of a reshard loses power, so that its source is blocked in MIGRATE and the other voters lack a majority.
title "The target of a reshard loses power"

local c = cluster { primaries = 4, replicas = 1, node_timeout = "3s", keys = 40000 }
c:client { name = "api", rate = 200, keys = "key:{1..40000}", mix = { set = 1, get = 1 } }
wait "2s"
c:reshard { slots = 1500, from = c.n1, to = c.n3, background = true }
wait "703ms"
c.n3:power_off()
wait "12s"
c.n3:restart()
wait "8s"
