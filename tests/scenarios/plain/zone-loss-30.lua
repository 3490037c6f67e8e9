title "A zone loses power"
local c = cluster { primaries = 10, replicas = 2, zones = { "a", "b", "c" }, node_timeout = "5s", formed = true }
c:client { name = "shop", zone = "b", rate = 200 }
wait "5s"
for _, n in ipairs(c:zone "a") do n:power_off() end
wait "35s"
for _, n in ipairs(c:zone "a") do n:restart() end
wait "15s"
