title "One of three zones is cut off"
local c = cluster { primaries = 100, replicas = 2, zones = { "a", "b", "c" }, node_timeout = "5s", formed = true }
c:client { name = "shop", zone = "b", rate = 200 }
wait "3s"
isolate "a"
wait "35s"
heal()
wait "10s"
