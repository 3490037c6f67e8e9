-- A slow disk (protocol.md §2.12). Keys with {06S} are in slot 0, which the first node owns.
local function start(options)
  options.primaries, options.replicas, options.formed, options.node_timeout = 3, 1, true, "2s"
  local c = cluster(options)
  wait "1s"
  return c, c[1]
end
local function timed(node, line)
  local begin = now()
  node:call(line)
  return now() - begin
end
local function field(node, name) return tonumber(node:call("INFO"):match(name .. ":(%d+)")) end

step "with appendfsync always, each write waits until the disk is restored"
do
  local _, node = start { appendonly = true, appendfsync = "always" }
  node:slow_disk(100)
  local took = timed(node, "SET {06S} 1")
  expect(took >= "100ms" and took < "105ms", "a write takes %s", took)
  expect(timed(node, "GET {06S}") < "1ms", "a read does not wait")
  node:slow_disk(1)
  expect(timed(node, "SET {06S} 2") < "3ms", "writes are fast again")
end

step "with everysec, an fsync of 1 s is harmless, and one of 10 s causes a failover"
do
  local c, node = start { appendonly = true }
  local shop = c:client { rate = 50, keys = "{06S}:{1..100}" }
  node:slow_disk(1000)
  wait "6s"
  expect(field(node, "aof_delayed_fsync") == 0 and shop.failed == 0 and c:owner(0) == node, "no write has waited")
  node:slow_disk(10000)
  expect(wait_until(function() return c:owner(0) ~= node end, "12s"), "the replica takes over")
  shop:stop()
  node:slow_disk(1)
  wait "10s"
  expect(field(node, "aof_delayed_fsync") == 1, "INFO counts the write that blocked")
end

step "a child saves at the current speed, and the server keeps answering"
do
  local _, node = start { keys = 3000 }
  node:slow_disk(10000)
  node:call "BGSAVE"
  wait "5s"
  expect(field(node, "rdb_bgsave_in_progress") == 1 and timed(node, "SET {06S} 1") < "1ms", "the save continues")
  node:slow_disk(1)
  wait "200ms"
  expect(field(node, "rdb_bgsave_in_progress") == 0, "the rest is written at normal speed")
end

step "the disk stays slow across a restart, and loading takes longer"
do
  local c = start { keys = 3000, machine = { fsync_time = "1us" } }
  local function restart_time(node)
    node:restart()
    return node:wait_ready "10s"
  end
  c[4]:call "SAVE"
  c[5]:call "SAVE"
  c[5]:slow_disk(5000)
  local normal, slow = restart_time(c[4]), restart_time(c[5])
  expect(normal < "100ms" and slow > "500ms", "%s, and %s from the slow disk", normal, slow)
end

step "a factor outside the range is refused"
do
  local _, node = start {}
  for _, factor in ipairs { 0, 2.5, 10001, "1s" } do
    local ok, why = pcall(node.slow_disk, node, factor)
    expect(not ok and tostring(why):find "whole factor from 1 to 10000", "%s", why)
  end
end
