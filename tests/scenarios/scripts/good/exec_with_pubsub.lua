-- The key k migrates between MULTI and EXEC, and {k}2 stays. The replies are those of real Redis 8.6.2; Valkey 9.1.0 executes every transaction.
local TRANSACTIONS = {
  { "GET k; PUBLISH c m", "ASK" },
  { "GET k; SPUBLISH k m", "ASK" },
  { "GET k; PUBLISH c m; GET {k}2", "ASK" },
  { "GET k; GET {k}2; PUBLISH c m", "TRYAGAIN" },
  { "PUBSUB NUMPAT; GET k", "ASK" },
  { "UNSUBSCRIBE c; GET k", "ASK" },
  { "SUNSUBSCRIBE k" },
  { "SUBSCRIBE c; GET k" },
  { "PUBLISH c m; GET k" },
  { "SPUBLISH k m; GET k" },
  { "GET {k}2; PUBLISH c m; GET k" },
  { "GET {k}2; SPUBLISH k m" },
}

for _, version in ipairs { "redis-8.6", "valkey-9.1" } do
  local c = cluster { primaries = 3, formed = true, profile = version }
  local slot, source, target, connections = slot_of "k", c.nodes[2], c.nodes[1], {}
  source:call "MSET k 1 {k}2 2"
  for i, row in ipairs(TRANSACTIONS) do
    connections[i] = source:connect()
    for command in ("MULTI; " .. row[1]):gmatch "%u[^;]*" do connections[i]:call(command) end
  end
  target:call("CLUSTER", "SETSLOT", slot, "IMPORTING", source:id())
  source:call("CLUSTER", "SETSLOT", slot, "MIGRATING", target:id())
  expect(source:call("MIGRATE", target.ip, target.port, "k", 0, 5000) == "OK", "k has moved")
  for i, row in ipairs(TRANSACTIONS) do
    local _, err = connections[i]:call "EXEC"
    expect((err and err:match "^%S+") == (version == "redis-8.6" and row[2] or nil), "%s, %s: %s", version, row[1], err or "executed")
  end
end
