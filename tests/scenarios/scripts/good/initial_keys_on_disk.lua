-- The keys of cluster { keys = N } reach the disk like any others.
local count = 0
local function start(options)
  count = count + 1
  options.name, options.keys, options.node_timeout = "c" .. count .. "n", 900, "5s"
  if not options.like then options.replicas = 1 end
  local c = cluster(options)
  wait "100ms"
  return c
end

-- All nodes lose their power, so no copy comes back from another node.
local function keys_after_blackout(c)
  for _, each in ipairs(c.nodes) do each:power_off() end
  local sum = 0
  for _, each in ipairs(c.nodes) do
    each:restart()
    wait_until(function() return type(each:call "DBSIZE") == "number" end, "1s")
    sum = sum + each:call "DBSIZE"
    each:power_off()
  end
  return sum
end

for _, profile in ipairs { "redis-7.0", "redis-8.6", "valkey-9.1" } do
  step("%s: primaries and replicas have them in the append-only file from the start", profile)
  local sum = keys_after_blackout(start { appendonly = true, appendfsync = "no", profile = profile })
  expect(sum == 1800, "%d copies are left", sum)
end

step "later commands apply to them, before and after a rewrite"
for _, rewrites in ipairs { false, true } do
  local c = start { appendonly = true, appendfsync = "always" }
  expect(c:owner(slot_of "key:1"):call "DEL key:1" == 1, "an initial key is deleted")
  if rewrites then for _, each in ipairs(c.nodes) do each:call "BGREWRITEAOF" end end
  wait "500ms"
  local sum = keys_after_blackout(c)
  expect(sum == 1798, "%d copies are left", sum)
end

step "they are the base of the file, so they start no rewrite"
do
  local c = start { appendonly = true, auto_aof_rewrite_min_size = 1 }
  wait "500ms"
  expect(c[1]:call "INFO persistence":find "aof_rewrites:0", "no rewrite has run")
  expect(keys_after_blackout(c) == 1800, "all copies are left")
end

step "a node of a twin has them on its disk, even if it is dead"
do
  local c = start { appendonly = true, like = ([[
A 10.9.0.1:6379@16379 myself,master - 0 0 1 connected 0-8191
B 10.9.0.2:6379@16379 master,fail - 0 0 2 disconnected 8192-16383
C 10.9.0.3:6379@16379 slave B 0 0 2 connected]]):gsub("[ABC]", function(name) return name:lower():rep(40) end) }
  local sum = keys_after_blackout(c)
  expect(sum == 1350, "%d copies are left", sum)
end

step "a save point counts them as changes, once"
do
  local c = start { save = "1 200" }
  wait "5s"
  expect(c[1]:call "INFO persistence":find "rdb_saves:1\r", "one snapshot was written")
  expect(keys_after_blackout(c) == 1800, "it has them")
end

step "until a save point is due, only the replicas have them on disk, from their synchronization"
for _, save in ipairs { "60 1", "1 400", "" } do
  local c = start { save = save }
  wait "3s"
  expect(keys_after_blackout(c) == 900, "with save \"%s\", half of the copies are left", save)
end
