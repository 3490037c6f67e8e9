-- Reset all nodes and create the cluster again: old epochs do no harm (protocol.md §9.11).
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", repl_diskless_sync_delay = 0 }
c:create()
wait "5s"
local heir = c:replicas_of(c.n1)[1]
expect(heir:call "CLUSTER FAILOVER" == "OK", "the highest epoch moves to a replica")
wait "2s"
for _, node in ipairs(c.nodes) do node:call "FLUSHALL" end
for _, node in ipairs(c.nodes) do expect(node:call "CLUSTER RESET" == "OK", "%s is reset", node) end
wait "1s"
c:create()
expect(wait_until(function() return c:converged() end, "30s"), "one cluster: %s", c:disagreement() or "all agree")
expect(c:owner(0) == c.n1, "n1 owns its slots again")
