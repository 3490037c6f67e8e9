title "Three zones lose each other"
local c = cluster { primaries = 6, replicas = 2, zones = { "a", "b", "c" }, node_timeout = "5s", formed = true }
c:client { name = "shop", zone = "a", rate = 100 }
wait "5s"
local ab = cut("a", "b")
cut("a", "c")
cut("b", "c")
wait "15s"
ab:heal()
wait "20s"
heal()
wait "15s"
