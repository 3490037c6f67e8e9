-- What people see while a firewall closes one port of some nodes.
title "A port is closed"

local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", formed = true }
local shop = c:client { name = "shop", rate = 20 }
wait "2s"

step "One bus port: a voter is missing, and nobody sees it"
local wall = firewall(c.n1, { port = "bus" })
wait "3s"
c.n2:kill()
wait "8s"
c.n2:restart()
wall:heal()
wait "4s"

step "All bus ports"
wall = firewall(c, { port = "bus" })
wait "6s"
wall:heal()
wait "8s"

step "The port for clients"
wall = firewall({ c.n1, c.n3 }, { port = "client", from = shop })
wait "4s"
wall:heal()
firewall(c.n4, { port = "client" })
wait "4s"
expect(c:converged(), "the nodes have nothing to complain about")
