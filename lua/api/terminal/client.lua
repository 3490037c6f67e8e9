-- The connection of redis-cli: it logs in, sends a command, follows redirects and prints the reply.
-- redis-cli.c: cliConnect, cliSendCommand, cliReadReply.
local core = require "core"
local duration, errors = require "base.duration", require "base.errors"
local resp, tables = require "base.resp", require "base.tables"
local credentials, registry = require "hosts.credentials", require "hosts.registry"
local addresses, limits, transcript = require "terminal.addresses", require "terminal.limits", require "terminal.transcript"
local format = string.format

local client = { CLOSED = require("hosts.connections").CLOSED .. "\n" }
local REPLY_TIMEOUT = 24 * 3600 * duration.SECOND -- redis-cli has no timeout
local SECTIONS = { ["CLUSTER NODES"] = "nodes", ["CLUSTER REPLICAS"] = "nodes", ["CLUSTER SLAVES"] = "nodes",
  ["CLUSTER INFO"] = "cluster-info", INFO = "info" }

---@param process table
---@param options table of terminal/options.lua
---@return table state
function client.new(process, options)
  local node = addresses.find(options.host, options.port)
  return { process = process, options = options, is_interactive = #options.command == 0, database = options.database or 0,
    host = options.host or addresses.LOOPBACK, port = options.port or node and node.port or addresses.DEFAULT_PORT,
    format = options.format or process.is_piped and "raw" or "terminal" }
end

---@param state table
function client.disconnect(state)
  if state.conn then core.disconnect(state.conn) end
  state.conn, state.in_multi, state.selected = nil, false, 0
end

local function label(text, most) return (errors.shortened(text, most):gsub(utf8.len(text) and "%c" or "[%c\x80-\xff]", "?")) end

---@param words string[]
---@return table request
function client.request(words)
  local line = table.concat(tables.map(words, resp.quoted), " ")
  local description = { core.describe_request(line) }
  return { words = words, line = line, name = description[1] or label(words[1]:upper(), 16), slot = description[2] or "", keys = { table.unpack(description, 3) } }
end

local function call(state, line)
  local status, value, text, is_cut = state.process.block(core.call, REPLY_TIMEOUT, line, nil, state.conn, state.format)
  if not text then client.disconnect(state) end
  local reply = { status = status, text = text, is_cut = is_cut }
  reply[status == "error" and "error" or "value"] = value
  return reply
end

local function summary_of(reply)
  if reply.error then return label(reply.error:match "^%S*", 16) end
  if type(reply.value) == "table" and #reply.value > 0 then return format(#reply.value == 1 and "%d value" or "%d values", #reply.value) end
  local line = reply.text:sub(1, 200):match "^([^\n]*)\n?$"
  return line and label(line:gsub("^%(integer%) ", ""), 12) or "reply"
end

local watched = {} -- keys whose changes are recorded, so that the figure can show them

local function watch(key)
  if #watched == limits.watched_keys or registry.is_sampling or tables.index_of(watched, key) then return end
  if pcall(core.watch, key, nil, {}, false, false) then watched[#watched + 1] = key end -- fails once the run watches too many keys
end

local function record_request(state, request)
  local keys = {}
  for _, key in ipairs(request.keys) do
    if key ~= "" and key == label(key, 37) then
      watch(key)
      keys[#keys + 1] = key
    end
  end
  local name = request.name == "DEBUG" and request.words[2] and "DEBUG " .. label(request.words[2]:upper(), 10) or request.name
  if name == "CLUSTER FAILOVER" and request.words[3] then name = "FAILOVER " .. label(request.words[3]:upper(), 8) end
  transcript.record("request", registry.node_hosts[state.node], name, request.slot, table.concat(keys, "\t"))
end

local function record_reply(state, request, reply, redirect)
  local result = redirect and redirect.kind:lower() or reply.error and "error" or reply.text and "ok" or reply.status == "refused" and "refused" or "closed"
  local target = redirect and registry.node_hosts[addresses.find(redirect.host, redirect.port)]
  transcript.record("reply", registry.node_hosts[state.node], result, target or "", reply.text and summary_of(reply) or "")
  transcript.remember("requests", { node = state.node, words = request.words, reply = reply.value, error = reply.error or resp.failures[reply.status] },
    #request.line + 16 * #request.words + (reply.value and 4 * #reply.text or 0))
end

local function report_refusal(state, is_redirected)
  state.process.warn(addresses.refusal(state.options.program, state.host, state.port))
  if is_redirected and state.node then
    return state.process.note("%s is not running, but the nodes redirect to it until they flag it FAIL; wait, then ask a running node again.", state.node)
  end
  state.process.note(addresses.advice(state.host, state.port, state.is_interactive, state.options.follows))
end

-- Sends a command that redis-cli issues by itself, such as AUTH or SELECT, and prints nothing unless it fails.
local function prepare(state, line, name)
  local reply = call(state, line)
  if reply.error then state.process.warn(format("%s failed: %s\n", name or line, reply.error)) end
  if not reply.text then state.process.warn(client.CLOSED) end
  return reply.status == "done"
end

local function select_database(state)
  if state.database ~= state.selected and not prepare(state, "SELECT " .. state.database) then return false end
  state.selected = state.database
  return true
end

---@param state table
---@param request table? that needs the connection
---@param redirect table? that has led there
---@return boolean is_connected
function client.connect(state, request, redirect)
  client.disconnect(state)
  local node, options = addresses.find(state.host, state.port), state.options
  state.node = node
  if not node or not addresses.listens(node) then
    if node then
      request = request or client.request { "connect" }
      record_request(state, request)
      record_reply(state, request, { status = "refused" })
    end
    report_refusal(state, redirect ~= nil)
    return false
  end
  local host = registry.node_hosts[node]
  state.conn = core.connect(host, nil, false, state.port == select(4, core.ip(host)))
  local is_ready = (not options.password or prepare(state, credentials.auth_line(options), "AUTH")) and select_database(state)
  if is_ready and options.resp3 then prepare(state, "HELLO 3") end
  return state.conn ~= nil
end

local function redirect_of(state, reply)
  local kind, slot, host, port = (reply.error or ""):sub(1, 300):match "^(%u+) (%d+) (%S*):(%d%d?%d?%d?%d?)$"
  if kind ~= "MOVED" and kind ~= "ASK" then return nil end
  return { kind = kind, slot = slot, host = host ~= "" and host or state.host, port = math.tointeger(port) }
end

-- Sends a request and follows redirects. Returns the final reply, or nil after printing why there is none.
local function exchange(state, request)
  local process, redirect = state.process, nil
  for _ = 0, limits.redirects do
    if (redirect or not state.conn) and not client.connect(state, request, redirect) then return nil end
    if redirect and redirect.kind == "ASK" and not prepare(state, "ASKING") then return nil end
    record_request(state, request)
    local reply = call(state, request.line)
    redirect = redirect_of(state, reply)
    record_reply(state, request, reply, redirect)
    if not redirect or not state.options.follows then return reply end
    state.host, state.port = redirect.host, redirect.port
    process.section "redirect"
    if state.is_interactive then process.write(format("-> Redirected to slot [%s] located at %s:%d\n", redirect.slot, state.host, state.port)) end
  end
  client.disconnect(state)
  process.note("Stopped after %d redirects: the nodes disagree about this slot; compare their CLUSTER NODES.", limits.redirects)
end

-- Tracks the transaction and the selected database, which the prompt shows.
local function track(state, request, reply)
  local name = request.name
  if state.in_multi and (name == "EXEC" or name == "DISCARD" and not reply.error) then
    state.in_multi = false
    if name == "DISCARD" or not reply.value then state.database, state.selected = state.before_multi, state.before_multi end
  end
  if reply.error then return end
  if name == "MULTI" then state.in_multi, state.before_multi = true, state.selected end
  if name == "RESET" then state.in_multi, state.database, state.selected = false, 0, 0 end
  if name == "AUTH" then select_database(state) end
  if name == "SELECT" then
    state.database = math.tointeger(tonumber(request.words[2])) or 0
    state.selected = state.database
  end
end

local function print_reply(state, request, reply)
  local process, section = state.process, reply.value ~= "QUEUED" and SECTIONS[request.name]
  if section and not reply.error then process.section(section, registry.node_hosts[state.node])
  else process.section(reply.error and "error" or "plain") end
  process.write(request.name == "INFO" and reply.text:gsub("\nprocess_id:1%f[%D]", "\nprocess_id:" .. addresses.pid(state.node)) or reply.text)
  if reply.is_cut and not process.is_closed() then process.note("Only the first %d MiB of the reply were read.", #reply.text >> 20) end
end

---Sends a request and prints the result.
---@param state table
---@param request table
---@return table? reply nil if redis-cli counts the command as failed
function client.send(state, request)
  local process, reply = state.process, exchange(state, request)
  process.check_interrupt()
  if not reply then return nil end
  if reply.status == "refused" then return report_refusal(state) end
  if not reply.text then return request.name == "SHUTDOWN" and reply or process.warn(client.CLOSED) end
  if reply.error and state.options.fails_on_error and not state.is_interactive then return process.warn(reply.error .. "\n") end
  print_reply(state, request, reply)
  track(state, request, reply)
  return reply
end

return client
