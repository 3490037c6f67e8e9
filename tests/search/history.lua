-- One history of the protocol search (docs/internals/testing.md). Every write reaches the disk before its reply, so that a restart
-- is no reason to lose it.
local c = cluster { primaries = 3, replicas = setting("replicas", 1), node_timeout = "1s", formed = true,
  appendonly = true, appendfsync = "always", repl_diskless_sync_delay = 0 }
local guarantees = c:guarantees()
wait "500ms"
local faults = nemesis {
  kinds = { "migration", "migration", "migration", "atomic_migration", "atomic_migration", "atomic_migration",
    "failover", "failover", "kill", "power_off", "restart", "isolate", "cut", "link" },
  slots = guarantees:slots(),
  every = { "2ms", "20ms", "200ms", "1s", "3s", "5s" },
  heal = { "100ms", "1s", "2s", "3s", "5s" },
  count = 10,
}
wait "15s"
faults:stop()
guarantees:check()
