local c = cluster { primaries = 3, replicas = 1, keys = 3000, node_timeout = "2s" }
c:reshard { slots = 100, from = c.n1, to = c.n2 }
