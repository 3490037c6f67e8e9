-- One write above the hard output limit disconnects a replica that reads at once. The counts are those of the real servers.
for _, version in ipairs { "redis-7.0", "redis-8.6", "valkey-9.1" } do
  local conf = "repl-diskless-sync-delay 0\nrepl-backlog-size 1mb"
  local primary = cluster { primaries = 3, replicas = 1, formed = true, profile = version, conf = conf }.nodes[1]
  for _, row in ipairs { { "1024", 500000, 0 }, { "1024", 1100000, 1 }, { "3mb", 2000000, 1 }, { "3mb", 3300000, 2 } } do
    local limit, bytes, wanted = table.unpack(row)
    primary:call("CONFIG", "SET", "client-output-buffer-limit", "replica " .. limit .. " 0 0")
    primary:call("SET", "b", ("x"):rep(bytes))
    wait "3s"
    local count = tonumber(primary:call("INFO stats"):match "sync_full:(%d+)")
    expect(count == wanted, "%s: %d full synchronizations after %d bytes with the limit %s", version, count, bytes, limit)
  end
end
