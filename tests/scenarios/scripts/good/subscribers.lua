-- Subscribers read the messages that reach their connection.
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", formed = true }

local function payloads(conn)
  local list = {}
  for i, message in ipairs(conn:messages()) do list[i] = message.payload end
  return table.concat(list, " ")
end

-- The three kinds, in both protocols. Further confirmations of one command are no messages.
for protocol = 2, 3 do
  local conn = c.n1:connect()
  conn:call("HELLO", protocol)
  expect(conn:call("SUBSCRIBE", "news", "sport")[2] == "news", "the first confirmation is the reply")
  conn:call("PSUBSCRIBE", "n*")
  conn:call("SSUBSCRIBE", "{06S}orders")
  local sent = now()
  c.n2:call("PUBLISH", "news", "a\0b")
  local plain, matched = conn:receive(), conn:receive()
  expect(plain.kind == "message" and plain.channel == "news" and not plain.pattern, "%s", plain.kind)
  expect(plain.payload == "a\0b", "payloads are binary safe")
  expect(matched.kind == "pmessage" and matched.pattern == "n*" and matched.channel == "news", "%s", matched.kind)
  expect(plain.time > sent and plain.time <= now(), "it has its time of arrival")
  spawn(function() wait "1234ms" c.n1:call("SPUBLISH", "{06S}orders", "7") end)
  local sharded = conn:receive "5s"
  expect(sharded.kind == "smessage" and sharded.payload == "7" and sharded.time == now(), "at its arrival")
  local start = now()
  local none, err = conn:receive "1s"
  expect(none == nil and err == "timeout" and now() - start == duration "1s", "%s", err)
  conn:call "UNSUBSCRIBE"
  expect(#conn:messages() == 0, "confirmations are replies")
  conn:close()
end

-- A message that arrives while a call waits is not its reply, and a reply that looks like a message is none.
local far = client { name = "far" }
link(far, c.n1, { latency = "50ms" })
local conn = far:connect(c.n1)
conn:call("SUBSCRIBE", "news")
spawn(function() c.n1:call("PUBLISH", "news", "early") end)
expect(conn:call("PING")[1] == "pong" and payloads(conn) == "early", "the message overtakes the reply")
c.n1:call("RPUSH", "{06S}list", "message", "news", "stored")
for _, leave in ipairs { "UNSUBSCRIBE", "RESET" } do
  conn:call("SUBSCRIBE", "news")
  conn:call(leave)
  expect(conn:call("LRANGE", "{06S}list", 0, -1)[3] == "stored" and payloads(conn) == "", "after %s", leave)
end

-- The server ends a sharded subscription when the slot moves.
conn:call("SSUBSCRIBE", "{06S}orders")
c:move_slot(0, c.n2)
local ended = conn:receive "1s"
expect(ended.kind == "sunsubscribe" and ended.channel == "{06S}orders" and not ended.payload, "%s", ended.kind)

-- Unread messages are limited, and the script learns of the loss.
local idle, large = c.n2:connect(), ("x"):rep(1000000)
idle:call("SSUBSCRIBE", "{06S}large")
for _ = 1, 18 do c.n2:call("SPUBLISH", "{06S}large", large) end
wait "1s"
local ok, overflow = pcall(idle.messages, idle)
expect(not ok and overflow:find "2 messages were dropped", "%s", overflow)
expect(#idle:messages() == 16, "the others remain")

-- What is published while the subscriber's node is cut off never arrives.
local reader = c.n3:connect()
reader:call("SUBSCRIBE", "news")
c.n2:call("PUBLISH", "news", "before")
wait "100ms"
local partition = isolate(c.n3)
wait "1500ms"
c.n2:call("PUBLISH", "news", "during")
wait "5s"
partition:heal()
wait_until(function() return c:converged() end, "30s")
wait "5s"
c.n2:call("PUBLISH", "news", "after")
wait "100ms"

-- A crash closes the connection; what had arrived can still be read.
c.n3:kill()
wait "100ms"
local kept, closed = reader:messages()
expect(#kept == 2 and kept[1].payload == "before" and kept[2].payload == "after", "%d messages", #kept)
expect(closed == "connection closed" and select(2, reader:receive()) == closed, "%s", closed)
expect(select(2, c.n3:connect():receive()) == "connection refused", "the node is down")

-- A library's shared connection cannot subscribe.
local sent, refusal = pcall(c.call, c, "SUBSCRIBE", "news")
expect(not sent and refusal:find "needs a connection of its own", "%s", refusal)
