-- A full synchronization over two connections (protocol.md §13.3, §13.5). The counts and states are those of real servers.
local VERSIONS = {
  { profile = "redis-8.6", conf = "", buffer = "replica_full_sync_buffer", full = "2097120", partial = "0", lines = 1,
    state = "state=send_bulk_and_stream", off = "repl-rdb-channel no", flush = "flushdb" },
  { profile = "valkey-9.1", conf = "dual-channel-replication-enabled yes\n", buffer = "replicas_repl_buffer", full = "1064128",
    partial = "1", lines = 2, state = "state=bg_transfer,offset=0,lag=0,type=main-channel", off = "dual-channel-replication-enabled no",
    flush = "flush-before-load" },
}
local function info(node, name) return node:call("INFO"):match("\n" .. name .. ":([^\r]+)") end

for _, version in ipairs(VERSIONS) do
  local conf = version.conf .. "repl-diskless-sync-delay 0\nrepl-backlog-size 16kb\nclient-output-buffer-limit replica 1mb 0 0"
  local c = cluster { primaries = 3, node_timeout = "15s", formed = true, conf = conf, profile = version.profile, prefix = version.profile:sub(1, 1) }
  local primary = c.nodes[1]
  primary:call "DEBUG POPULATE 100 {06S} 10"
  primary:call "CONFIG SET rdb-key-save-delay 10000" -- the file takes 1 s

  local function begin_sync(settings)
    local replica = node { node_timeout = "15s", conf = conf, profile = version.profile }
    if settings then replica:call("CONFIG SET " .. settings) end
    replica:meet(primary)
    wait "500ms"
    primary:call "CONFIG RESETSTAT"
    replica:replicate(primary)
    wait "50ms"
    return replica
  end
  -- 100 KB each, with a counter that shows whether each write was applied once.
  local function write(count)
    local conn, value = primary:connect(), ("x"):rep(100000)
    for _ = 1, count do conn:call("SET", "{06S}hot", value) conn:call "INCR {06S}count" end
    conn:call "DEL {06S}hot"
    conn:close()
  end
  local function finish(replica, syncs, what)
    expect(wait_until(function() return replica:replication() == "connected" and primary:call "WAIT 1 1" == 1 end, "20s"), "%s: in sync", what)
    wait "100ms"
    expect(info(primary, "sync_full") == syncs, "%s, %s: %s full synchronizations", version.profile, what, info(primary, "sync_full"))
    expect(replica:call "DEBUG DIGEST" == primary:call "DEBUG DIGEST", "%s: the same data", what)
    expect(info(primary, "connected_slaves") == "1" and info(replica, version.buffer .. "_size") == "0", "%s: nothing is left", what)
    replica:kill()
    wait "100ms"
  end

  -- The replica buffers up to its limit; the sockets hold the rest, so the primary's limit of 1 MB is not reached.
  local replica = begin_sync()
  write(30)
  expect(primary:call "INFO replication":find(version.state, 1, true), "%s", primary:call "INFO replication")
  expect(tonumber(info(primary, "connected_slaves")) == version.lines, "listed connections")
  expect(info(replica, version.buffer .. "_size") == version.full, "buffered: %s", info(replica, version.buffer .. "_size"))
  expect(replica:call "DBSIZE" == 0 and primary:call "WAIT 1 1" == 0, "nothing is applied or acknowledged")
  expect(info(primary, "sync_partial_ok") == version.partial, "Valkey counts the main connection as a partial resynchronization")
  finish(replica, "1", "buffered")

  -- With more, the primary closes the main connection. The replica loads the file first, and then starts again.
  replica = begin_sync()
  write(80)
  expect(replica:replication() == "sync", "it has not noticed")
  expect(wait_until(function() return info(primary, "sync_full") == "2" end, "5s"), "a second attempt")
  expect(replica:call "DBSIZE" > 100, "with the data of the first")
  finish(replica, "2", "overflow")

  -- One side alone is not enough.
  replica = begin_sync(version.off)
  write(15)
  finish(replica, "2", "one connection")

  -- The loss of either connection ends the attempt.
  for _, which in ipairs { 1, 2 } do
    replica = begin_sync()
    local ids = {}
    for id in primary:call "CLIENT LIST TYPE replica":gmatch "id=(%d+) addr" do ids[#ids + 1] = id end
    expect(#ids == 2 and primary:call("CLIENT", "KILL", "ID", ids[which]) == 1, "two connections")
    finish(replica, "2", "connection " .. which .. " lost")
  end

  -- This replica deletes its keys, and gives up its history, as soon as the file begins to arrive.
  replica = begin_sync("repl-diskless-load " .. version.flush)
  expect(wait_until(function() return replica:replication() == "connected" end, "5s"), "in sync")
  primary:call "DEBUG CHANGE-REPL-ID"
  primary:call "CLIENT KILL TYPE replica"
  wait "50ms"
  expect(info(replica, "db0") == nil and info(replica, "slave_repl_offset") == "1", "flushed before the load")
  finish(replica, "2", "flushed")

  -- The replica keeps reading while it loads, for 2 s here.
  replica = begin_sync "key-load-delay 20000 loading-process-events-interval-bytes 1024 client-output-buffer-limit \"replica 0 0 0\""
  expect(wait_until(function() return info(replica, "loading") == "1" end, "5s"), "it loads")
  write(25)
  wait "900ms"
  write(25)
  finish(replica, "1", "loading")
  for _, member in ipairs(c.nodes) do member:kill() end
end
