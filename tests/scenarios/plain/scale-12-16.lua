title "From 12 to 16 primaries"
local c = cluster { primaries = 12, replicas = 1, zones = 3, keys = 50000 }
c:client { name = "shop", rate = 500, keys = "key:{1..50000}", mix = { get = 4, set = 1 } }
wait "5s"
c:scale { primaries = 16, replicas = 1 }
wait "10s"
