-- A consumer that waits while its stream migrates is redirected, except in Redis 7.0.
for _, row in ipairs { { "redis-7.0", "^UNBLOCKED" }, { "redis-8.6", "^ASK 3300" }, { "valkey-9.1", "^ASK 3300" } } do
  local c = cluster { primaries = 3, formed = true, profile = row[1] }
  local source, target, err = c.nodes[1], c.nodes[2], nil
  source:call "XGROUP CREATE b group $ MKSTREAM"
  spawn(function() err = select(2, source:connect():call "XREADGROUP GROUP group one BLOCK 0 STREAMS b >") end)
  wait "100ms"
  expect(source:call("INFO clients"):find "blocked_clients:1", "the consumer waits")
  target:setslot(3300, "importing", source)
  source:setslot(3300, "migrating", target)
  source:call("MIGRATE", target.ip, target.port, "b", 0, 5000)
  wait "100ms"
  expect(err and err:find(row[2]), "%s: %s", row[1], err)
end
