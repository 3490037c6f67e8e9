-- An atomic migration of a scale model sends the real bytes, and moves the real memory to the target and its replica.
local function megabytes(node) return tonumber(node:call("INFO memory"):match "used_memory:(%d+)") >> 20 end

for name, profile in pairs { r = "redis-8.6", v = "valkey-9.1" } do
  local c = cluster { name = name, profile = profile, replicas = 1, link = { bandwidth = "100MB" },
    repl_backlog_size = "1mb", keys = { count = 4000000, memory = "16GB" } }
  local replica = c:replicas_of(c[2])[1]
  local before, offset = megabytes(replica), replica:call("ROLE")[5]
  local took = c:reshard { from = c[1], to = c[2], slots = 1000, atomic = true }.took:seconds()
  wait "1s"
  expect(took > 9.5 and took < 12, "%s moves 1,000 MB in %.1f s", profile, took)
  local grown = megabytes(replica) - before
  expect(math.abs(grown - 1000) < 10, "the replica of the target grows by %d MB", grown)
  expect(replica:call("ROLE")[5] - offset > 950 << 20, "its replication stream has carried that data")
end
