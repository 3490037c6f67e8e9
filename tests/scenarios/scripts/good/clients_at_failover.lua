-- Blocked clients and sharded subscribers when a node gets a new primary, as observed on each version (protocol.md §13.2, §13.6).
local CHANNEL = "{06S}news"

---Sends a blocking command on a new connection. The result gets the reply, and whether the connection survived it.
---@param node Node
---@param line string
---@param readonly? boolean
---@return table
local function block(node, line, readonly)
  local conn, result = node:connect(), {}
  if readonly then conn:call "READONLY" end
  spawn(function()
    local reply, why = conn:call(line)
    result.reply = why or reply
    local ok, pong = pcall(conn.call, conn, "PING")
    result.is_open = ok and pong == "PONG"
  end)
  return result
end

---@param node Node
---@return boolean
local function has_subscriber(node) return node:call("PUBSUB", "SHARDNUMSUB", CHANNEL)[2] == 1 end

---@param result table
---@return boolean
local function was_disconnected(result) return tostring(result.reply):find "^UNBLOCKED" ~= nil and not result.is_open end

for _, version in ipairs { "redis-7.0", "redis-8.6", "valkey-9.1" } do
  step(version)
  local c = cluster { primaries = 3, replicas = 2, node_timeout = "2s", formed = true, profile = version }
  local old, other = c.nodes[1], c.nodes[2]
  local new, sibling = table.unpack(c:replicas_of(old))
  local is_old_version = version == "redis-7.0"

  local transaction = sibling:connect()
  transaction:call "MULTI"
  transaction:call("SPUBLISH", CHANNEL, "x")
  expect((transaction:call "EXEC" == nil) == is_old_version, "only 7.0 redirects a transaction with SPUBLISH")

  local pop = block(old, "BLPOP {06S}list 0")
  local acks = block(old, "WAIT 5 0")
  local reader = block(old, "XREAD BLOCK 0 STREAMS {06S}stream 0", true)
  new:connect():call("SSUBSCRIBE", CHANNEL)
  wait "200ms"
  new:call "CLUSTER FAILOVER"
  wait "2s"
  local counts = old:call "INFO commandstats":match "cmdstat_blpop:[^\r]*"
  if version == "valkey-9.1" then
    expect(pop.reply:find "^MOVED 0 " and pop.is_open, "BLPOP is redirected: %s", pop.reply)
    expect(acks.reply == nil and reader.reply == nil, "WAIT and a READONLY reader stay blocked")
    expect(counts:find "rejected_calls=1,failed_calls=0", "%s", counts)
  else
    expect(was_disconnected(pop) and was_disconnected(acks) and was_disconnected(reader), "all are disconnected")
    expect(counts:find("rejected_calls=0,failed_calls=" .. (is_old_version and 0 or 1)), "%s", counts)
  end
  expect(has_subscriber(new) == is_old_version, "only in 7.0 does a promoted replica keep its subscribers")

  new:connect():call("SSUBSCRIBE", CHANNEL)
  new:call("CLUSTER", "SETSLOT", 0, "NODE", (new:call "CLUSTER MYID"))
  expect(not has_subscriber(new), "SETSLOT NODE ends subscriptions even if the owner stays")

  sibling:call("CLUSTER", "REPLICATE", (new:call "CLUSTER MYID")) -- in Redis 8.6 it may still follow the old primary
  reader = block(sibling, "XREAD BLOCK 0 STREAMS {06S}stream 0", true)
  sibling:connect():call("SSUBSCRIBE", CHANNEL)
  wait "10ms"
  expect(has_subscriber(sibling), "a replica accepts subscribers")
  sibling:call("CLUSTER", "REPLICATE", (other:call "CLUSTER MYID"))
  expect(has_subscriber(sibling) == is_old_version, "only in 7.0 does a replica keep them in another shard")
  wait "10ms"
  if version == "valkey-9.1" then
    expect(reader.reply:find "^MOVED 0 " and reader.is_open, "a replica redirects its reader: %s", reader.reply)
  else
    expect(was_disconnected(reader), "a replica that gets a new primary disconnects its reader: %s", reader.reply)
  end

  old:connect():call("SSUBSCRIBE", CHANNEL)
  old:call "CLUSTER RESET SOFT"
  expect(has_subscriber(old) == is_old_version, "only in 7.0 does a replica keep them when it is reset")

  for _, each in ipairs(c.nodes) do each:kill() end
end
