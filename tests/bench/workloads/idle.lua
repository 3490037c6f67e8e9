-- A cluster without clients or faults. Settings: nodes, timeout, time.
local c = cluster { primaries = setting("nodes", 1000) // 2, replicas = 1, node_timeout = setting("timeout", "15s"),
                    formed = true }
wait(setting("time", "60s"))
expect(c:converged(), "the cluster has stayed converged")
