-- A cluster without clients or faults. Settings: nodes, timeout, time, and formed (false: it is created first).
local c = cluster { primaries = setting("nodes", 1000) // 2, replicas = 1, node_timeout = setting("timeout", "15s"),
                    formed = setting("formed", true) }
c:create()
wait(setting("time", "60s"))
expect(c:converged(), "the cluster has converged: %s", c:disagreement())
