-- 63 of 128 primaries crash, and `wait_until` watches the whole cluster until it has recovered.
local SHARDS, CRASHES = 128, 63
local c = cluster { primaries = SHARDS, replicas = 1, node_timeout = "15s", formed = true }
wait "20s"
for i = 1, CRASHES do c[i]:kill() end
wait "16s"
expect(wait_until(function() return c:converged() and #c:primaries() == SHARDS end, "200s"), "the cluster recovers")
