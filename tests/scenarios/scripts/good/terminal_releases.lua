-- Up to release 7.2, `--cluster create` refuses a single address. Later tools accept the arguments.
local c = cluster { primaries = 3 }
for _, row in ipairs {
  { "redis-7.0", "redis-cli", true }, { "redis-7.2", "redis-cli", true }, { "redis-7.4", "redis-cli", false },
  { "valkey-7.2", "valkey-cli", true }, { "valkey-8.0", "valkey-cli", false },
} do
  local release, tool, is_refused = table.unpack(row)
  c.n1:restart { profile = release, wipe = true }
  wait "1s"
  local output = terminal(("%s --cluster create %s:%d"):format(tool, c.n1.ip, c.n1.port))
  expect((output:find "Wrong number of arguments" ~= nil) == is_refused, "%s: %s", release, output)
end
