-- When a full synchronisation starts, and what a restart leaves of one (protocol.md §10.2, §2.7).
local c = cluster { primaries = 3, replicas = 1, node_timeout = "15s", repl_diskless_sync = false, repl_ping_replica_period = "1000s" }
c:create()
local primary, heir = c.n1, c:replicas_of(c.n1)[1]
local function info(node, name) return node:call("INFO"):match("\n" .. name .. ":(%w+)") end

-- By way of the disk nobody waits for others: a BGSAVE starts at once, and its file is sent.
local took = wait_until(function() return heir:replication() == "connected" end, "20s")
expect(took and took < "2s", "in sync after %s", took or "more than 20 s")
expect(info(primary, "rdb_saves") == "1", "the primary has saved")
wait "5s"

-- One child at a time: while BGSAVE runs no copy starts, with or without a disk.
for _, diskless in ipairs { "no", "yes" } do
  primary:call("CONFIG", "SET", "repl-diskless-sync", diskless, "repl-diskless-sync-delay", "0")
  primary:feed(300000000) -- 3 s of a disk
  heir:kill()
  wait "500ms"
  expect(primary:call "BGSAVE" == "Background saving started", "a child saves")
  expect(primary:call "BGSAVE" == nil, "a second one is refused")
  heir:wipe()
  heir:restart()
  heir:meet(c.n2)
  wait "500ms"
  heir:replicate(primary)
  wait "1s"
  expect(heir:replication() ~= "sync" and heir:replication() ~= "connected", "no copy yet (%s)", heir:replication())
  expect(wait_until(function() return heir:replication() == "connected" end, "200s"), "but later")
  expect(info(primary, "rdb_bgsave_in_progress") == "0", "when the child was done")
end

-- Enough replicas need not wait for the delay.
primary:call("CONFIG", "SET", "repl-diskless-sync-delay", "100", "repl-diskless-sync-max-replicas", "1")
primary:call "FLUSHALL"
heir:kill()
heir:wipe()
heir:restart()
heir:meet(c.n2)
wait "500ms"
heir:replicate(primary)
took = wait_until(function() return heir:replication() == "connected" end, "200s")
expect(took and took < "10s", "one is enough: %s", took or "more than 200 s")

-- What expired while the primary was away is deleted at the replica, too, which only goes on.
primary:call("SET", "{06S}keep", "1")
primary:call("SET", "{06S}short", "1", "PX", "1500")
wait "300ms"
primary:call "SHUTDOWN"
expect(wait_until(function() return primary:status() == "dead" end, "12s"), "the primary is down")
wait "2s"
primary:restart()
wait "8s"
expect(info(primary, "sync_partial_ok") == "1", "the replica went on")
expect(primary:call "DBSIZE" == 1 and heir:call "DBSIZE" == 1, "one key is left at both")
