title "A rack of 15 nodes is cut off"
local c = cluster { primaries = 50, replicas = 1, node_timeout = "5s", formed = true }
c:client { name = "shop", rate = 200 }
wait "5s"
local rack = {}
for i = 1, 100, 7 do rack[#rack + 1] = c[i] end
isolate(rack)
wait "35s"
heal()
wait "10s"
