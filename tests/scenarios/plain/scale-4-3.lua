title "From 4 to 3 primaries"
local c = cluster { primaries = 4, replicas = 1, node_timeout = "5s", formed = true }
c:client { name = "shop", rate = 100 }
wait "2s"
c:scale { primaries = 3 }
wait "2s"
