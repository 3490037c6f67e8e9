-- A replica that disappears during a small full synchronization does not block the next one (observed on Redis 8.6.2 and Valkey 9.1.0).
local c = cluster { primaries = 3, replicas = 1, formed = true, profile = "valkey-9.1", appendonly = true, repl_diskless_sync_delay = 0 }
local replica = c:replicas_of(c.n1)[1]
replica:restart()
wait "500ms"
expect(replica:replication() == "sync", "the RDB file has arrived, and is not loaded yet")
replica:power_off()
expect(c:set("{b}1", "new") == "OK", "a write that the first file lacks")
replica:restart()
expect(replica:wait_ready "5s", "the replica synchronizes")
expect(lab.value("{b}1", replica) == "new", "it has the second file")
wait "100ms"
expect(c.n1:call("INFO replication"):find "connected_slaves:2", "the primary has not noticed the end of the first connection")
expect(c.n1:call "BGSAVE", "no child process is left")
