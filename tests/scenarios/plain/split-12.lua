title "Two primaries on the minority side"
local c = cluster { primaries = 6, replicas = 1, node_timeout = "5s", formed = true }
local east = c:client { name = "east", rate = 100, keys = "e:{1..100000}", in_order = true }
local west = c:client { name = "west", rate = 100, keys = "w:{1..100000}", in_order = true }
wait "5s"
local split = isolate { c.n1, c.n2, west }
wait "20s"
split:heal()
wait "15s"
