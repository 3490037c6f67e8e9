-- This module finds the cause of an operation's failure in what an operator can see: the replies of the nodes, their logs and their files. A cause
-- begins the operation's error, and is short enough for a caption. A failed command has a form of sim/trace/narration/steps.h, and "; " separates
-- it from any advice or context.
local core = require "core"
local resp = require "base.resp"
local addresses, credentials, registry = require "hosts.addresses", require "hosts.credentials", require "hosts.registry"
local session = require "admin.session"
local format = string.format

local causes = {}

-- Returns the log of a node, or "" if there is none. The first call replays the run, so call it only if the log is known to have the cause.
local function log_of(node)
  local ok, log = pcall(core.log, registry.node_hosts[node])
  return ok and log or ""
end

-- Returns the captures of the last match of a pattern.
local function last_match(text, pattern)
  local first, second
  for one, other in text:gmatch(pattern) do first, second = one, other end
  return first, second
end

---Returns why the node's process has exited with an error, or nil if it has not.
---@param node Node
---@return string?
function causes.of_exit(node)
  local has_failed, rdb_version = core.ended_badly(registry.node_hosts[node])
  if not has_failed then return nil end
  if rdb_version > 0 then return format("%s cannot read its data file of RDB version %d", node, rdb_version) end
  local log = log_of(node)
  local directive, reason = log:match "\n>>> '([^\n]*)'\n([^\n]*)\n$"
  if directive then return format("%s rejects the directive \"%s\" (%s)", node, directive, reason) end
  local line = log:match "([^\n]*)\n$"
  if not line then return format("%s has exited with an error", node) end
  return format("%s has exited with \"%s\"", node, line:match "^%d+:%a .- # (.*)" or line)
end

---Describes the error with which `server` has refused the masterauth of `node`.
---@param server Node
---@param err string
---@param node Node
---@return string
function causes.of_password(server, err, node)
  return format("%s; check the masterauth of %s", resp.describe_error(server.name, err:match "^WRONGPASS" or err, "AUTH"), node)
end

-- Returns why the replication link of `replica` is down, if its log shows that.
local function of_link(replica, primary)
  local advice = credentials.replication_advice(replica, primary)
  if advice ~= "" then return advice:sub(#"; " + 1) end
  local cause
  for mark, line in log_of(replica):gmatch " ([*#]) ([^\n]*)" do
    local refusal = line:match "^Unable to AUTH to %u+: %-(.*)"
    if refusal then
      cause = causes.of_password(primary, refusal, replica)
    elseif line:find "^Can't handle RDB format" or line:find "^Wrong signature" then
      cause = format("%s cannot read RDB version %s, which %s sends", replica, line:match "%d+$" or "80", primary)
    elseif mark == "#" and line:find "No space left on device" then
      cause = format("the disk of %s is full", replica)
    elseif line:find "Finished with success" or line:find "^Successful partial resynchronization" then
      cause = nil
    end
  end
  return cause
end

---Returns what is wrong with the first of these nodes that has exited, does not reply, or cannot replicate another one of them; or nil.
---@param state table
---@param nodes Node[]
---@return string? cause
---@return boolean? is_unanswered
function causes.of_nodes(state, nodes)
  for _, node in ipairs(nodes) do
    local info, err = session.info(state, node, "replication")
    if not info then
      local exit = causes.of_exit(node)
      return exit or resp.describe_error(node.name, err, "INFO"), not exit
    end
    for _, primary in ipairs(info.master_link_status == "down" and nodes or {}) do
      local cause = addresses.leads_to(info.master_host, primary) and primary:status() == "running" and of_link(node, primary)
      if cause then return cause end
    end
  end
end

---Returns the error for a step that has failed: what is wrong with the nodes that it needs, or else `text`. A node that does not reply is named before `text`.
---@param state table
---@param nodes Node[]
---@param text string
---@param ... any the values for `text`, which is a format string
---@return string
function causes.describe(state, nodes, text, ...)
  local cause, is_unanswered = causes.of_nodes(state, nodes)
  text = format(text, ...)
  return is_unanswered and format("%s; %s", cause, (text:gsub("^%u%l*%f[ ]", string.lower))) or cause or text
end

---Describes the error with which a node has refused SHUTDOWN. The error itself only refers to the log.
---@param node Node
---@param err string?
---@return string
function causes.of_shutdown(node, err)
  local warning = err and err:find "Check logs" and last_match(log_of(node), " # ([^\n]*)")
  if not warning then return resp.describe_error(node.name, err, "SHUTDOWN") end
  return format("%s; it logs \"%s\"", resp.describe_error(node.name, "ERR", "SHUTDOWN"), warning)
end

---Returns the error reply with which the target of Valkey's atomic migration has refused a command of the import, if its log has one.
---@param target Node
---@return string?
function causes.of_import(target)
  local err, command = last_match(log_of(target), "error to its slot%-import%-source: '%-([^\n]*)' after processing the command '([^\n]*)'")
  return err and resp.describe_error(target.name, err, (command:upper():gsub("|", " ")))
end

return causes
