-- This module translates a line of redis-cli for the exam (lua/classroom/exam/translate.h). It executes nothing: a line becomes
-- one of the exam's own inspections or statements, which have rules and costs. Nodes are numbered from 1.
local core = require "core"
local options, words = require "terminal.options", require "terminal.words"

local exam = {}
local NODES = 6
local OPTIONS_ADVICE = ("in the exam, redis-cli takes -h n1 to -h n%d, or --cluster fix"):format(NODES)
local INSPECTION_ADVICE = "only INFO, CLUSTER INFO and CLUSTER NODES inspect a node; "
  .. "to send this command as a repair, type try or repair before it"

local function is_among(word, list)
  return word ~= nil and not word:find " " and (" " .. list .. " "):find(" " .. word .. " ", 1, true) ~= nil
end

local function node_number(word)
  local number = word and tonumber(word:match "^n([1-9])$" or word:match "^10%.0%.0%.([1-9])$" or "")
  return number and number <= NODES and number or nil
end

-- Splits a line into lower-case words, with the quoting rules of the redis-cli prompt, because the exam has no shell. An
-- unbalanced quote is reported later, when the command runs.
local function split(line)
  return core.split_line(line:lower()) or core.split_line((line:lower():gsub("[\"']", "?")))
end

-- The line from its word number `first` on, as it was typed.
local function typed_from(line, first)
  for at in line:gmatch "()%S+" do
    first = first - 1
    if first == 0 then return line:sub(at) end
  end
  return ""
end

-- Returns whether the line is a Redis command without "redis-cli", and not Lua. Many commands are also the names of Lua variables
-- or functions.
local function is_bare_command(line)
  local name, following = line:match "^%s*(%S*)%s*(%S*)"
  if not name:find "^%a[%a_-]*$" or not core.describe_request(name) or is_among(name:lower(), "function wait") then
    return false
  end
  if following == "" then return name:find "^%u" ~= nil end
  return following:find "^%w" ~= nil and not is_among(following:lower(), "and or then do end")
end

-- Parses a line of redis-cli into { node, words, text }, with `is_fix` for --cluster fix. Returns nil for any other line, and nil
-- and a message if the exam has no equivalent.
local function read_request(line, all, node)
  if is_bare_command(line) then return { node = node, words = all, text = typed_from(line, 1) } end
  if not is_among(words.program(line:match "%S+" or ""), "redis-cli valkey-cli") then return nil end
  local parsed = options.parse(all)
  if not parsed then return nil, OPTIONS_ADVICE end
  if parsed.tool and parsed.tool[1] == "fix" then return { is_fix = true, words = {} } end
  for name in pairs(parsed) do
    if not is_among(name, "program command host port follows format fails_on_error") then return nil, OPTIONS_ADVICE end
  end
  if parsed.host then node = node_number(parsed.host) end
  if not node or (parsed.port or 6379) ~= 6379 then return nil, OPTIONS_ADVICE end
  return { node = node, words = parsed.command, text = typed_from(line, #all - #parsed.command + 1) }
end

-- Translates a Redis request to the text of a node's method call, such as `meet(c.n2)`. The exam hides node IDs, so CLUSTER MEET, FORGET and others take a node's name.
local function method_of(request)
  local list = request.words
  local other = list[1] == "cluster" and node_number(list[#list])
  if other and #list == 3 and is_among(list[2], "replicate forget meet") then
    return ("%s(c.n%d)"):format(list[2], other)
  end
  if other and #list == 5 and list[2] == "setslot" and list[3]:find "^%d+$"
    and is_among(list[4], "importing migrating node") then
    return ("setslot(%s, \"%s\", c.n%d)"):format(list[3], list[4], other)
  end
  return "call " .. core.lua_literal(request.text)
end

---Translates one line of a student's repair script, which may be a redis-cli command, to a Lua statement.
---@param line string
---@param node integer gets a command without -h
---@return string? statement
---@return integer|string node for the next line, or why there is no statement
function exam.statement(line, node)
  local seconds = line:lower():match "^%s*sleep%s+(%d+)%s*$"
  if seconds then return ("wait \"%ss\""):format(seconds), node end
  local request, problem = read_request(line, split(line), node)
  if problem then return nil, problem end
  if not request then return line, node end
  if request.is_fix then return "c:fix()", node end
  if #request.words == 0 then return "-- n" .. request.node, request.node end
  return ("c.n%d:%s"):format(request.node, method_of(request)), node
end

local function inspection_of(list)
  if #list > 2 then return nil end
  if list[1] == "cluster" then return is_among(list[2], "nodes info") and list[2] end
  return list[1] == "info"
    and is_among(list[2] or "default", "all default server memory persistence replication cluster") and "info"
end

---Translates a line typed at the exam's prompt, such as a redis-cli command, to a command of the exam, such as "info n2".
---@param line string
---@param node integer gets a command without -h
---@return string? command
---@return integer|string node for the next line, or why there is no command
function exam.command(line, node)
  local all = split(line)
  if #all == 2 and all[1] == "cause" and is_among(all[2], "a b c d") then
    return "cause " .. ("abcd"):find(all[2]), node
  end
  local request, problem = read_request(line, all, node)
  if problem then return nil, problem end
  local inspection = inspection_of(request and request.words or all)
  if inspection then return ("%s n%d"):format(inspection, request and request.node or node), node end
  if not request or all[1] == "info" then return line, node end
  if request.is_fix or #request.words > 0 then return nil, INSPECTION_ADVICE end
  return "", request.node
end

return exam
