-- This module builds the command lines that scenarios send, and converts replies to Lua values.
local core = require "core"
local duration, errors, tables = require "base.duration", require "base.errors", require "base.tables"
local fail, shown, format = errors.fail, errors.shown, string.format

local resp = {}
resp.TIMEOUT = 60 * duration.SECOND -- for the reply to a scenario's command; the real redis-cli would wait forever

resp.failures = { refused = "connection refused", lost = "connection closed", late = "no answer within 60 s", timeout = "timeout" }

---Describes an error reply, or the lack of a reply.
---@param name string of the node
---@param err string?
---@param command string
---@return string
function resp.describe_error(name, err, command)
  for _, failure in pairs(resp.failures) do
    if err == failure then return format(core.no_reply_format, name, command, err) end
  end
  return format(core.error_reply_format, name, err or "nothing", command)
end

-- The metatable of array replies, which print as in redis-cli: '1) "a"'. A nil element is false.
resp.Reply = { __name = "reply" }

local lines_of -- formats a value as redis-cli does, indenting the continuation lines of an array
local function element_lines(list, indent)
  local lines, width = {}, #tostring(#list)
  for i, value in ipairs(list) do
    lines[i] = (i > 1 and (" "):rep(indent) or "") .. format("%" .. width .. "d) ", i) .. lines_of(value, indent + width + 2)
  end
  return lines
end
-- Formats a RESP3 map as redis-cli does, with one "key => value" entry on each line.
local function pair_lines(map, indent)
  local lines, keys = {}, tables.sorted_keys(map)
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
    return table.concat(#value > 0 and element_lines(value, indent) or pair_lines(value, indent), "\n")
  end
  if not value then return "(nil)" end
  return type(value) == "number" and "(integer) " .. value or "(" .. tostring(value) .. ")"
end
resp.Reply.__tostring = function(self) return lines_of(self, 0) end
resp.Reply.__concat = function(a, b) return tostring(a) .. tostring(b) end

---Converts the status and reply of core.call() to the reply, or to nil and an error.
---@param status string
---@param reply any
---@return any reply
---@return string? error
function resp.result(status, reply)
  if status == "done" then return core.marked(reply, resp.Reply) end
  if status == "error" then return nil, reply end
  return nil, resp.failures[status]
end

---@param word string
---@return string
function resp.quoted(word)
  if word ~= "" and not word:find("[%s%c\"'\\]") and utf8.len(word) then return word end
  word = word:gsub("[\\\"]", "\\%0"):gsub("\n", "\\n"):gsub("\r", "\\r")
  local bytes = utf8.len(word) and "%c" or "[%c\x80-\xff]" -- valid UTF-8 is not escaped
  return "\"" .. word:gsub(bytes, function(c) return ("\\x%02x"):format(c:byte()) end) .. "\""
end

---Builds a command line. A single argument is the whole line; several arguments are joined, and quoted where necessary.
---@param what string
---@param ... any
---@return string
function resp.command_line(what, ...)
  local plain = ... and core.plain_line(...)
  if plain then return plain end
  local words, count = { ... }, select("#", ...)
  if count == 0 then fail("%s expects a command, as in %s(\"CLUSTER INFO\")", what, what) end
  for i = 1, count do
    local kind = type(words[i])
    if kind ~= "string" and kind ~= "number" then fail("%s: argument %d must be a string or a number, not %s", what, i, shown(words[i])) end
    words[i] = tostring(words[i])
    if count > 1 then words[i] = resp.quoted(words[i]) end
  end
  return table.concat(words, " ")
end

return resp
