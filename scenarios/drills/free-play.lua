-- A healthy cluster with one client and no scripted faults: "Free play" on the start screen opens it.
title "Free play"

local c = cluster { primaries = 3, replicas = 1, node_timeout = "5s", formed = true }
c:client { name = "shop", rate = 20, keys = "item:{1..100}", mix = { get = 1, set = 1 } }
say "Select a node, then press K to kill it or R to restart it. Drag across the cluster to partition it. F1 lists all keys."
wait "2s"
expect(c:converged(), "all nodes agree")
