-- One of three zones with 100 nodes each is partitioned for 30 s, and the run continues for 15 s.
local c = cluster { primaries = 150, replicas = 1, zones = { "a", "b", "c" }, node_timeout = "15s", formed = true }
wait "1s"
local partition = isolate "c"
wait "30s"
expect(c:zone("c")[1]:state() == "fail", "the minority side has stopped serving")
partition:heal()
wait "15s"
