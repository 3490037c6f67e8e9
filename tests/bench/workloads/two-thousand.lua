-- 330 of the 1,000 primaries of a Valkey cluster crash. The run ends when all shards are served again.
local SHARDS, CRASHES = 1000, 330
local c = cluster { primaries = SHARDS, replicas = 1, node_timeout = "15s", formed = true, profile = "valkey-9.1" }
local function has_recovered() return #c:primaries() == SHARDS and select(2, c:states()) == 0 end
wait "2s"
for i = 1, CRASHES do c[i]:kill() end
repeat wait "1s" until has_recovered() or now() >= "5min"
expect(has_recovered(), "the cluster recovers")
