-- This module sends requests and polls for multi-step operations, such as c:scale. Unlike redis-cli, it tolerates unreachable
-- nodes and reconnects after a restart.
local core = require "core"
local duration, resp = require "base.duration", require "base.resp"
local admin, operation = require "admin.cli", require "admin.operation"
local put, ask = operation.put, admin.ask

local session = {}
local REPLY_TIMEOUT = 5 * duration.SECOND -- a slower node counts as unreachable

---Sends a request to a node, and repeats it on a new connection if the old one was lost. With `once`, it is never repeated, and the usual timeout of 5 s does not apply.
---@param state table
---@param node Node
---@param line string
---@param once boolean?
---@return any reply
---@return string? error
---@return boolean? unreachable
function session.request(state, node, line, once)
  for _ = 1, 2 do
    local member = state.talks[node] or admin.connect(state, node)
    state.talks[node] = member
    local reply, err, silent = ask(state, member, line, not once and REPLY_TIMEOUT or nil)
    if not silent then return reply, err end
    state.talks[node] = nil
    if once or err ~= resp.failures.lost then return nil, err, true end
  end
  return nil, resp.failures.lost, true
end

---Sends a request that changes the cluster, after the delay that the operation's option `pace` sets.
---@param state table
---@param node Node
---@param line string
---@param once boolean?
---@return any reply
---@return string? error
---@return boolean? unreachable
function session.command(state, node, line, once)
  if state.pace then core.sleep(state.pace) end
  return session.request(state, node, line, once)
end

---Returns the fields of one section of a node's INFO, or nil and the error.
---@param state table
---@param node Node
---@param section string
---@return table<string, string>?
---@return string? error
function session.info(state, node, section)
  local text, err = session.request(state, node, "INFO " .. section)
  if not text then return nil, err end
  local info = {}
  for key, value in text:gmatch "([%w_]+):([^\r\n]*)" do info[key] = value end
  return info
end

---Polls until `met` returns a true value, and returns it; nil on timeout.
---@param state table
---@param label string
---@param limit integer
---@param met fun(): any
---@return any
function session.poll(state, label, limit, met)
  local start, pause = core.now(), 20 * duration.MILLISECOND
  local result = met()
  if result then return result end
  state.waits_for = label
  operation.record_step(state)
  put(state, "  waiting until %s\n", label)
  while not result and core.now() - start < limit do
    core.sleep(pause)
    pause = math.min(pause * 3 // 2, duration.SECOND // 2)
    result = met()
  end
  state.waits_for = ""
  operation.record_step(state)
  return result or nil
end

---Polls until `met` returns a true value, and returns that value. A timeout ends the operation with the message `why`.
---@param state table
---@param label string
---@param limit integer
---@param why string|fun(): string
---@param met fun(): any
---@return any
function session.await(state, label, limit, why, met)
  return session.poll(state, label, limit, met) or operation.abort(state, "%s", type(why) == "function" and why() or why)
end

return session
