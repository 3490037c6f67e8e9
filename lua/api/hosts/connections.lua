-- Sends commands to a node, as a client library or redis-cli does.
local core = require "core"
local check, errors, object, resp = require "base.check", require "base.errors", require "base.object", require "base.resp"
local duration, scheduler = require "base.duration", require "base.scheduler"
local registry = require "hosts.registry"
local fail, shown, format, node_methods = errors.fail, errors.shown, string.format, registry.Node.methods

local connections = {}

---@param self Node
---@param ... string|number
---@return any reply
---@return string? error
function node_methods.call(self, ...)
  local host = registry.self_host(self, "call")
  return resp.result(core.call(resp.TIMEOUT, resp.command_line("call", ...), host))
end

local NO_REPLY = { lost = "Error: Server closed the connection", late = "Error: no answer within 60 s" }

local function prompt_of(ip, port) return format(ip:find ":" and "[%s]:%d" or "%s:%d", ip, port) end

connections.address_text, connections.CLOSED = prompt_of, NO_REPLY.lost

local function output_of(prompt, status, reply)
  return status == "done" and reply:gsub("\n$", "") or NO_REPLY[status] or format("Could not connect to Redis at %s: Connection refused", prompt)
end

---Sends a command without narrating it.
---@param node Node
---@param line string
---@return string output as redis-cli prints it
---@return string input the line behind its prompt
function connections.cli_exchange(node, line)
  local prompt = prompt_of(node.ip, node.port)
  return output_of(prompt, core.call(resp.TIMEOUT, line, registry.node_hosts[node], nil, true)), prompt .. "> " .. line
end

-- Narrates each command and its output as in redis-cli. Returns the last output.
local function cli(prompt, text, send)
  if type(text) ~= "string" then fail("cli expects a string of commands, not %s", shown(text)) end
  local printed
  for line in text:gmatch("[^\n]+") do
    line = line:match("^%s*(.-)%s*$")
    if line ~= "" then
      printed = output_of(prompt, send(line))
      core.note("say", 0, prompt .. "> " .. line .. "\n" .. printed)
    end
  end
  return printed
end

---@param self Node
---@param text string
---@return string? output
function node_methods.cli(self, text)
  registry.self_host(self, "cli")
  return cli(prompt_of(self.ip, self.port), text, function(line) return core.call(resp.TIMEOUT, line, registry.node_hosts[self], nil, true) end)
end

local Conn = object.class("connection")
local conn_methods, conn_numbers, conn_nodes = Conn.methods, {}, {}

local other_ports = {} -- connection -> its port, if it uses the node's second (plain or TLS) port

---Opens a connection to a node, from a client host or else from the node's own host.
---@param node Node
---@param client integer?
---@param to_other_port boolean?
---@return Connection
function connections.open(node, client, to_other_port)
  local conn = object.new(Conn)
  conn_numbers[conn], conn_nodes[conn] = core.connect(registry.node_hosts[node], client, false, to_other_port), node
  if to_other_port then other_ports[conn] = select(4, core.ip(registry.node_hosts[node])) end
  return conn
end

---@param self Node
---@param options ConnectOptions?
---@return Connection
function node_methods.connect(self, options)
  local _, port, _, other_port = core.ip(registry.self_host(self, "connect"))
  if options then check.options(options, { port = "number" }, "connect") end
  local wanted = options and options.port or port
  if wanted ~= port and (wanted ~= other_port or wanted == 0) then
    fail("connect: %s accepts clients on port %d%s, not %s", self, port, other_port > 0 and " and " .. other_port or "", wanted)
  end
  return connections.open(self, nil, wanted ~= port)
end
local function conn_number(self, method)
  local number
  if self ~= nil then number = conn_numbers[self] end
  if number == nil then fail("call %s with a colon, as in conn:%s(...)", method, method) end
  if number == false then fail("the connection is closed") end
  return number
end
-- The connections on which a request has timed out. They count as closed.
local timed_out = {}
local function send_on(conn, number, line, as_text)
  if timed_out[conn] then return "lost" end
  local status, reply = core.call(resp.TIMEOUT, line, nil, number, as_text)
  if status == "late" then timed_out[conn] = true end
  return status, reply
end

---@param self Connection
---@param ... string|number
---@return any reply
---@return string? error
function conn_methods.call(self, ...)
  return resp.result(send_on(self, conn_number(self, "call"), resp.command_line("call", ...)))
end

---@param self Connection
---@param text string
---@return string? output
function conn_methods.cli(self, text)
  local number, node = conn_number(self, "cli"), conn_nodes[self]
  return cli(prompt_of(node.ip, other_ports[self] or node.port), text, function(line) return send_on(self, number, line, true) end)
end

local Message = object.strict_class("a message", { pattern = true, payload = true })

-- Returns the oldest unread Pub/Sub message. If there is none, it returns nil, and an error if the connection has ended.
---@return Message? message
---@return string? error
local function next_message(conn, method)
  local status, words, time = core.next_message(conn_numbers[conn] or 0)
  if status == "overflow" then
    fail("%s: %d messages were dropped, because a connection keeps at most %d MiB unread; read them more often",
      method, words, time >> 20)
  end
  if status ~= "done" then return nil, resp.failures[status] end
  local message = { kind = words[1], time = duration.from_ns(time) }
  if message.kind == "pmessage" then message.pattern = table.remove(words, 2) end
  message.channel = words[2]
  if type(words[3]) == "string" then message.payload = words[3] end
  return setmetatable(message, Message), nil
end

---@param self Connection
---@param timeout DurationLike?
---@return Message? message
---@return string? error
function conn_methods.receive(self, timeout)
  conn_number(self, "receive")
  local limit = timeout == nil and resp.TIMEOUT or duration.to_ns(timeout, "receive: the timeout")
  local message, err
  scheduler.wait_until(function()
    message, err = next_message(self, "receive")
    return message or err
  end, duration.from_ns(limit))
  if message then return message end
  return nil, err or "timeout"
end

---@param self Connection
---@return Message[] messages
---@return string? error
function conn_methods.messages(self)
  conn_number(self, "messages")
  local list = {}
  while true do
    local message, err = next_message(self, "messages")
    if not message then return list, err end
    list[#list + 1] = message
  end
end

---@param self Connection
function conn_methods.close(self)
  core.disconnect(conn_number(self, "close"))
  conn_numbers[self] = false
end

return connections
