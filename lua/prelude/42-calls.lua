-- Commands to redis-server, as a client library or redis-cli sends them.

local ANSWER = 60 * S -- redis-cli would wait for ever

local troubles = { refused = "connection refused", lost = "connection closed", late = "no answer within 60 s" }

-- A list that Redis replied is a table; shown, it is what redis-cli prints: '1) "a"'. nil inside it is false.
local Reply = { __name = "reply" }
do
  local function is_reply(value) return type(value) == "table" and meta_of(value) == Reply end

  local lines_of -- of a value, as redis-cli prints it; further lines of a list stand below its first one
  local function element_lines(list, indent)
    local lines, width = {}, #tostring(#list)
    for i, value in ipairs(list) do
      lines[i] = (i > 1 and (" "):rep(indent) or "") .. format("%" .. width .. "d) ", i) .. lines_of(value, indent + width + 2)
    end
    return lines
  end
  -- With HELLO 3 a map has keys in place of numbers.
  local function pair_lines(map, indent)
    local lines, keys = {}, sorted_keys(map)
    local width = #tostring(#keys)
    for i, key in ipairs(keys) do
      lines[i] = (i > 1 and (" "):rep(indent) or "") .. format("%" .. width .. "d# ", i) .. lines_of(key, 0) .. " => "
        .. lines_of(map[key], indent + width + 2)
    end
    return lines
  end
  lines_of = function(value, indent)
    if type(value) == "string" then return core.quoted(value) end
    if type(value) == "table" then
      if next(value) == nil then return "(empty array)" end
      return concat(#value > 0 and element_lines(value, indent) or pair_lines(value, indent), "\n")
    end
    if not value then return "(nil)" end
    return type(value) == "number" and "(integer) " .. value or "(" .. tostring(value) .. ")"
  end
  Reply.__tostring = function(self) return lines_of(self, 0) end
  Reply.__concat = function(a, b) return tostring(a) .. tostring(b) end

  -- What is said may mark words with stars; those of a reply or another table are its own.
  local function said(say)
    return function(...)
      local values, count = { ... }, select("#", ...)
      for i = 1, count do
        local meta = meta_of(values[i])
        local has_contents = type(values[i]) == "table" and not (meta and rawget(meta, "__tostring"))
        if has_contents or is_reply(values[i]) then values[i] = tostring(values[i]):gsub("[\\*`]", "\\%0") end
      end
      return say(unpack(values, 1, count))
    end
  end
  say, print = said(say), said(print)
end

-- The reply (nil for Redis's nil), or nil and the error.
local function outcome(status, reply)
  if status == "done" then return core.marked(reply, Reply) end
  if status == "error" then return nil, reply end
  return nil, troubles[status]
end
local function reply_of(self, line) return outcome(core.call(ANSWER, line, host_numbers[self])) end

local function quoted(word)
  if word ~= "" and not word:find("[%s%c\"'\\]") and utf8.len(word) then return word end
  word = word:gsub("[\\\"]", "\\%0"):gsub("\n", "\\n"):gsub("\r", "\\r")
  local bytes = utf8.len(word) and "%c" or "[%c\x80-\xff]" -- letters stay letters
  return "\"" .. word:gsub(bytes, function(c) return ("\\x%02x"):format(c:byte()) end) .. "\""
end

-- The command line of call(...): one text as it is, several words quoted where they need it.
local function line_of(what, ...)
  local words, count = { ... }, select("#", ...)
  if count == 0 then fail("%s wants a command, as in %s(\"CLUSTER INFO\")", what, what) end
  for i = 1, count do
    local kind = type(words[i])
    if kind ~= "string" and kind ~= "number" then fail("%s: word %d must be a text or a number, not %s", what, i, shown(words[i])) end
    words[i] = tostring(words[i])
    if count > 1 then words[i] = quoted(words[i]) end
  end
  return concat(words, " ")
end

-- n:call("CLUSTER", "INFO") or n:call "CLUSTER INFO": the reply, or nil and the error text
function node_methods.call(self, ...)
  self_host(self, "call")
  return reply_of(self, line_of("call", ...))
end

-- What redis-cli prints when there is no reply; it would wait for ever.
local silences = { lost = "Error: Server closed the connection", late = "Error: no answer within 60 s" }

-- Says each line as if typed into redis-cli, and what redis-cli prints; returns the last of it.
local function cli(prompt, text, send)
  if type(text) ~= "string" then fail("cli wants a text of command lines, not %s", shown(text)) end
  local printed
  for line in text:gmatch("[^\n]+") do
    line = line:match("^%s*(.-)%s*$")
    if line ~= "" then
      local status, reply = send(line)
      printed = status == "done" and reply:gsub("\n$", "") or silences[status]
        or format("Could not connect to Redis at %s: Connection refused", prompt)
      core.note("say", 0, prompt .. "> " .. line .. "\n" .. printed)
    end
  end
  return printed
end

function node_methods.cli(self, text)
  self_host(self, "cli")
  return cli(self.ip .. ":" .. self.port, text, function(line) return core.call(ANSWER, line, host_numbers[self], nil, true) end)
end

-- Connections: what a client keeps open, with its MULTI, ASKING, READONLY.
local Conn = { __name = "connection", __metatable = "connection", __tostring = function() return "connection" end }
local conn_methods, conn_numbers, conn_nodes = {}, {}, {}
Conn.__newindex = function(_, key) fail("a connection's %s cannot be set", shown(key)) end
Conn.__index = function(_, key)
  local method = conn_methods[key]
  if method ~= nil then return method end
  fail("a connection has no %s%s", shown(key), hint(key, names_of(conn_methods)))
end

-- From a client machine, or from the node's own.
local function connect(node, client)
  local conn = new_handle(Conn)
  conn_numbers[conn], conn_nodes[conn] = core.connect(host_numbers[node], client), node
  return conn
end
function node_methods.connect(self)
  self_host(self, "connect")
  return connect(self)
end
local function conn_number(self, method)
  local number
  if self ~= nil then number = conn_numbers[self] end
  if number == nil then fail("call %s with a colon, as in conn:%s(...)", method, method) end
  if number == false then fail("this connection is closed") end
  return number
end
-- Whoever gives up waiting for an answer has hung up: what comes next on this connection is lost.
local hung_up = {}
local function send_on(conn, number, line, as_text)
  if hung_up[conn] then return "lost" end
  local status, reply = core.call(ANSWER, line, nil, number, as_text)
  if status == "late" then hung_up[conn] = true end
  return status, reply
end
function conn_methods.call(self, ...)
  return outcome(send_on(self, conn_number(self, "call"), line_of("call", ...)))
end
function conn_methods.cli(self, text)
  local number, node = conn_number(self, "cli"), conn_nodes[self]
  return cli(node.ip .. ":" .. node.port, text, function(line) return send_on(self, number, line, true) end)
end
function conn_methods.close(self)
  core.disconnect(conn_number(self, "close"))
  conn_numbers[self] = false
end
