title "A rolling restart"
local c = cluster { primaries = 3, replicas = 1, node_timeout = "5s", formed = true }
c:client { name = "shop", rate = 100 }
wait "2s"
c:rolling_restart()
wait "2s"
