-- What a failover does to clients that wait or listen (protocol.md §7, §1.8).
local c = cluster { primaries = 3, replicas = 2, node_timeout = "2s", repl_diskless_sync_delay = 0 }
c:create()
wait "5s"
local heir, sibling = c:replicas_of(c.n1)[1], c:replicas_of(c.n1)[2]

-- A client that waits in a command is told so, and its connection ends.
local function waits(...)
  local conn, words, state = c.n1:connect(), { ... }, {}
  spawn(function()
    if words[1] == "WAIT" then conn:call("SET", "{06S}x", "1") end
    local reply, why = conn:call(table.unpack(words))
    state.told = why or tostring(reply)
    local open, pong = pcall(function() return conn:call "PING" end)
    state.open = open and pong == "PONG"
  end)
  return state
end
local pop, acks = waits("BLPOP", "{06S}list", "0"), waits("WAIT", "5", "0")

-- Subscribers of a sharded channel: at the old primary, at the heir, at its sibling.
local listeners = {}
for _, node in ipairs { c.n1, heir, sibling } do
  local conn = node:connect()
  conn:call "READONLY"
  conn:call("SSUBSCRIBE", "{06S}news")
  listeners[#listeners + 1] = { node = node, conn = conn }
end
local function count(node) return node:call("PUBSUB", "SHARDNUMSUB", "{06S}news")[2] end
for _, each in ipairs(listeners) do expect(count(each.node) == 1, "one listens at %s", each.node) end

wait "500ms"
heir:call "CLUSTER FAILOVER"
wait "2s"
expect(c.n1:role() == "replica", "n1 is demoted")
expect(pop.told and pop.told:find "UNBLOCKED" and not pop.open, "BLPOP has ended: %s", pop.told or "no")
expect(acks.told and acks.told:find "UNBLOCKED" and not acks.open, "WAIT has ended: %s", acks.told or "no")
expect(count(c.n1) == 0, "the old primary has dropped its channel")
expect(count(sibling) == 0, "so has the other replica")
expect(count(heir) == 1, "the new primary keeps its own")
