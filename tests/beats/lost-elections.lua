-- A closed bus port and a one-way cut leave two replicas with two of the three votes that they need.
title "Two replicas lose their elections"

local c = cluster { primaries = 5, replicas = 1, node_timeout = "3s", formed = true }
c:client { name = "api", rate = 50 }
wait "2s"
firewall(c.n2, { port = "bus" })
wait "2s"
one_way(c.n3, { c.n4, c.n5 })
wait "2s"
c.n1:kill()
c.n4:freeze()
wait "15s"
