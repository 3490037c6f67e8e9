-- Six nodes hold 3 million keys. A replica restarts from its file and is fully synchronized; then its primary crashes.
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", keys = setting("keys", 3000000) }
local primary = c.n1
local replica = c:replicas_of(primary)[1]
c:client { rate = 100 }
wait "1s"
replica:kill()
primary:call("DEBUG", "CHANGE-REPL-ID")
replica:restart()
wait "10s"
assert(primary:call("INFO", "stats"):find("sync_full:1"), "no full synchronization")
replica:wait_ready()
primary:kill()
wait "5s"
