-- An operation that finds an interrupted migration finishes it, and keeps the keys that redis-cli --cluster fix would delete.
for i, version in ipairs { "redis-7.0", "redis-8.6", "valkey-9.1" } do
  local c = cluster { name = ("abc"):sub(i, i), primaries = 3, node_timeout = "2s", formed = true, profile = version }
  local source, target = c[1], c[2]
  for key = 1, 5 do source:call("SET", "{06S}" .. key, "value") end
  target:setslot(0, "importing", source)
  source:setslot(0, "migrating", target)
  source:migrate(target, "{06S}1", "{06S}2", "{06S}3")
  expect(c:rebalance { by = "keys" } and c:check(), "%s: the slot is closed", version)
  expect(c:owner(0):call "DBSIZE" == 5, "%s: the owner has all keys", version)
end
