-- Above maxmemory, only a script with the flag allow-oom may add data.
for _, version in ipairs { "redis-7.0", "redis-8.6", "valkey-9.1" } do
  local primary = cluster { primaries = 3, formed = true, profile = version }.nodes[1]
  local body = "return redis.call('INCR', KEYS[1])"
  primary:call "CONFIG SET maxmemory 1"
  for _, header in ipairs { "", "#!lua\n" } do
    local _, err = primary:call("EVAL", header .. body, 1, "b")
    expect(err and err:find "^OOM", "%s: %s", version, err)
  end
  expect(primary:call("EVAL", "#!lua flags=allow-oom\n" .. body, 1, "b") == 1, "%s: the flag allows the write", version)
end
