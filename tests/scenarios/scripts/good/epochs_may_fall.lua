-- The checker accepts the two legal ways in which epochs fall: RESET HARD, and a vote that was neither saved nor sent.
local c = cluster { primaries = 3, replicas = 1, node_timeout = "1s", formed = true, profile = "redis-8.6" }
invariant "protocol"
wait "1s"
c.n1:fill_disk()
c:replicas_of(c.n2)[1]:failover { force = true }
wait "500ms"
expect(c.n1:status() == "dead", "n1 exits, because it cannot save its vote")
c.n1:free_disk()
c.n1:restart()
wait "5s"
expect(c.n1:status() == "running", "n1 runs again")
expect(c.n2:call "CLUSTER RESET HARD" == "OK", "the demoted primary is reset")
expect(c.n2:call("CLUSTER INFO"):find "cluster_current_epoch:0", "its epoch is 0")
wait "1s"
