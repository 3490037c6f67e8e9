-- CLUSTER SLOT-STATS with replicas, CLUSTERSCAN across nodes, and the memory of bus links (protocol.md §13.1, §13.3, §13.6).
local conf = "cluster-slot-stats-enabled yes"

---The metrics of slot 3300, which has the key b.
---@param node Node
---@return table<string, integer>
local function stats(node)
  local fields, result = node:call "CLUSTER SLOT-STATS SLOTSRANGE 3300 3300"[1][2], {}
  for i = 1, #fields, 2 do result[fields[i]] = fields[i + 1] end
  return result
end

for _, version in ipairs { "redis-8.6", "valkey-9.1" } do
  step("Slot statistics of " .. version)
  local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", formed = true, profile = version, conf = conf }
  local primary, replica = c.nodes[1], c:replicas_of(c.nodes[1])[1]
  primary:call "SET b 1"
  wait "100ms"
  local own, copied = stats(primary), stats(replica)
  expect(own["network-bytes-in"] == 27 and own["network-bytes-out"] == 5 + 27, "the reply and the replication stream")
  expect(copied["network-bytes-in"] == 27 and copied["network-bytes-out"] == 0, "a replica sends no reply")
  local usec = primary:call "INFO commandstats":match "cmdstat_set:calls=1,usec=(%d+)"
  expect(own["cpu-usec"] == tonumber(usec) and copied["cpu-usec"] > 0, "CPU time is that of INFO commandstats")
  expect(own["memory-bytes"] == (version == "redis-8.6" and primary:call "MEMORY USAGE b" or nil), "only Redis reports memory")

  primary:call "CONFIG RESETSTAT"
  primary:call("EVAL", "#!lua\nredis.call('set','b','1') return redis.call('get','b')", 0)
  own = stats(primary)
  expect(own["network-bytes-in"] == 88 and own["network-bytes-out"] == 46, "a script belongs to the slot of its first key")

  replica:call "CLUSTER FAILOVER"
  wait "1s"
  expect(stats(primary)["cpu-usec"] == 0 and stats(replica)["network-bytes-in"] == 0, "a failover resets the counters")
  for _, each in ipairs(c.nodes) do each:kill() end
end

step "CLUSTERSCAN returns each key once, although others are added and deleted meanwhile"
local c = cluster { primaries = 3, node_timeout = "2s", formed = true, profile = "valkey-9.1" }
for i = 1, 60 do
  c:set("key" .. i, "x")
  c:set("{big}" .. i, "x")
end
local seen, count, calls, cursor = {}, 0, 0, "0"
repeat
  local reply = c:call("CLUSTERSCAN", cursor, "COUNT", 7)
  cursor, calls = reply[1], calls + 1
  for _, key in ipairs(reply[2]) do
    if not key:find "extra" then
      expect(not seen[key], "%s is returned twice", key)
      seen[key], count = true, count + 1
    end
  end
  c:set("{big}extra" .. calls, "x")
  c:call("DEL", "{big}extra" .. calls - 2)
until cursor == "0" or calls == 100
expect(count == 120 and calls > 10 and cursor == "0", "%d keys in %d calls", count, calls)
for _, each in ipairs(c.nodes) do each:kill() end

for version, copies in pairs { ["redis-7.0"] = 2, ["valkey-9.1"] = 1 } do
  step("Messages that wait for two frozen nodes, in " .. version)
  c = cluster { primaries = 3, node_timeout = "15s", formed = true, profile = version }
  local publisher = c.nodes[1]
  ---@param field string
  ---@return number?
  local function memory(field) return tonumber(publisher:call "INFO memory":match(field .. ":(%d+)")) end
  local idle, before = memory "mem_cluster_links", memory "used_memory"
  expect(idle == (copies == 2 and 4352 or 4288), "four idle links take %d bytes", idle)
  c.nodes[2]:freeze()
  c.nodes[3]:freeze()
  publisher:call("EVAL", "local text = string.rep(string.rep('x', 1000), 1000) for i = 1, 10 do redis.call('PUBLISH', 'news', text) end", 0)
  wait "200ms"
  local queued = memory "mem_cluster_links" - idle
  expect(queued > copies * 6e6 and queued < copies * 8e6, "the kernels take up to 4 of 10 MB, and %d bytes wait", queued)
  expect(memory "used_memory" == before + queued, "they are part of used_memory")
  c.nodes[2]:thaw()
  c.nodes[3]:thaw()
  wait "1s"
  expect(memory "used_memory" == before, "until the peers have read them")
  for _, each in ipairs(c.nodes) do each:kill() end
end
