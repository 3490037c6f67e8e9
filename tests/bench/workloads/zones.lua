-- Ten nodes in three zones, for `slotscope drill`.
cluster { primaries = 5, replicas = 1, zones = { "a", "b", "c" }, node_timeout = "15s", formed = true }
wait "2s"
