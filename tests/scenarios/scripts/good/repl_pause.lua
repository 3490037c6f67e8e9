-- DEBUG REPL-PAUSE stops a process during a full synchronization, which completes after SIGCONT (protocol.md §13.3).
profile "redis-8.6"
local c = cluster { primaries = 3, formed = true, conf = "repl-diskless-sync-delay 0\nrdb-key-save-delay 10000" }
local primary = c.n1
primary:call "DEBUG POPULATE 100 {06S} 10" -- the file takes 1 s

for _, point in ipairs { "after-fork", "before-rdb-channel", "on-streaming-repl-buf" } do
  local replica = node {}
  local stopping = point == "after-fork" and primary or replica
  replica:meet(primary)
  wait "500ms"
  expect(stopping:call("DEBUG", "REPL-PAUSE", point) == "OK", "%s is accepted", point)
  replica:replicate(primary)
  wait "200ms"
  if point == "on-streaming-repl-buf" then
    expect(replica:status() == "running", "the replica runs while the file arrives")
    primary:call "INCR {06S}count"
  end
  wait "2s"
  expect(stopping:status() == "frozen", "%s: the process has stopped", point)
  if point == "before-rdb-channel" then expect(primary:call "INFO replication":find "state=wait_bgsave", "the file was not requested") end
  stopping:thaw()
  stopping:call "DEBUG REPL-PAUSE clear"
  wait "3s"
  expect(replica:replication() == "connected" and replica:call "DEBUG DIGEST" == primary:call "DEBUG DIGEST", "%s: in sync", point)
end
