-- A SHUTDOWN waits for a replica that lags, and meanwhile the primary is replaced.
for _, version in ipairs { "redis-7.0", "redis-8.6" } do
  local c = cluster { name = version:gsub("%W", "") .. "n", profile = version, primaries = 3, replicas = 2, formed = true }
  local primary = c.nodes[1]
  local heir, lagging = table.unpack(c:replicas_of(primary))
  lagging:freeze()
  primary:call "SET {b}key 1"
  local reply, problem
  spawn(function() reply, problem = primary:call "SHUTDOWN" end)
  wait "100ms"
  heir:call "CLUSTER FAILOVER TAKEOVER"
  wait "1s"
  expect(not reply and tostring(problem):find "UNBLOCKED", "%s interrupts the SHUTDOWN: %s", version, problem)
  expect(primary:status() == "dead", "the old primary still exits, as it has no replicas left")
  expect(heir:call "GET {b}key" == "1", "the new primary has the key")
end
