-- A cluster in three zones, for `slotscope drill`.
local primaries = setting("primaries", 5)
cluster { primaries = primaries, replicas = 1, zones = { "a", "b", "c" }, node_timeout = "15s", formed = true }
wait "2s"
