title "Scaling out from 9 to 12 primaries"
local c = cluster { primaries = 9, replicas = 1, keys = 50000 }
c:client { name = "shop", rate = 200, keys = "key:{1..50000}" }
wait "5s"
c:scale { primaries = 12, replicas = 1 }
wait "5s"
expect(#c:primaries() == 12, "twelve primaries own slots")
