-- This module collects the sources that the figure "evidence" quotes: replies, logs and other texts of the run, shortened for reading.
--
-- A source becomes a row `source<TAB>host<TAB>heading` of the FIGURE record, and a row `line<TAB>host<TAB>text` for each of its lines.
-- The host of a line is the node that it mentions; "-" is none.
local core = require "core"
local check, errors, tables = require "base.check", require "base.errors", require "base.tables"
local connections, registry = require "hosts.connections", require "hosts.registry"
local narration = require "narration"
local fail, shown = errors.fail, errors.shown

local evidence = {}
local SOURCES_MAX, LINES_MAX, LINE_SIZE, ID_DIGITS = 4, 24, 240, 6
local ID = "%f[%x](" .. ("%x"):rep(ID_DIGITS) .. ")" .. ("%x"):rep(40 - ID_DIGITS) .. "%f[%X]"
local EXAMPLE = "{ c.n1, \"CLUSTER INFO\" } or { c.n1, log = true }"

---Shortens node IDs, the prefix of a log line, and the two times in a line of CLUSTER NODES.
---@param line string
---@return string
local function shorten(line)
  line = line:gsub("^%d+:%u %d+ %a+ %d+ ([%d:]+)%.%d+ ", "%1 "):gsub(" %d+ %d+( %d+ %a*connected)", " ...%1")
  line = line:gsub(ID, "%1..."):gsub("%.%.%. %.%.%.", "..."):gsub("%c", " ")
  return #line > LINE_SIZE and narration.first_piece(line, LINE_SIZE - 3) .. "..." or line
end

---Returns the node whose abbreviated ID or address comes first in a line of output.
---@param line string
---@return Node?
local function node_in(line)
  local found, first = nil, math.huge
  for host = 0, registry.host_count - 1 do
    local node = registry.by_host[host]
    if registry.is_node(node) then
      local id = core.id(host)
      local at = id and line:find(id:sub(1, ID_DIGITS) .. "...", 1, true) or line:find(node.ip .. ":" .. node.port, 1, true)
        or line:find(node.ip .. ",port=" .. node.port, 1, true)
      if at and at < first then found, first = node, at end
    end
  end
  return found
end

---@param only any
---@param what string
---@return (string|Node)[]
local function filters_of(only, what)
  local filters = type(only) == "table" and not core.meta(only) and only or { only }
  for _, filter in ipairs(filters) do
    if type(filter) ~= "string" and not registry.is_node(filter) then fail("%s: only lists patterns or nodes, not %s", what, shown(filter)) end
  end
  return filters
end

---@param entry any
---@param what string
---@return table source
local function source_of(entry, what)
  if registry.is_node(entry) then entry = { entry, "CLUSTER NODES" } end
  if type(entry) ~= "table" or core.meta(entry) then fail("%s must be a table such as %s, not %s", what, EXAMPLE, shown(entry)) end
  check.options(entry, { "any", "any", log = "boolean", text = "string", terminal = "string", only = "any", last = "any" }, what)
  local actor = entry[1]
  local host = registry.node_hosts[actor] or registry.client_hosts[actor]
  if not host and not entry.text and not entry.terminal or entry.log and not registry.is_node(actor) then
    fail("%s must begin with a node%s, as in %s", what, entry.log and "" or " or a client", EXAMPLE)
  end
  local heading = entry[host and 2 or 1] or entry.log and "Server log" or entry.terminal and "$ " .. entry.terminal or nil
  return { actor = actor, host = host, what = what, text = entry.text, line = entry.terminal, is_log = entry.log, filters = filters_of(entry.only, what),
           heading = narration.cell(heading, what .. (entry.text and ": the heading" or ": the command")),
           last = entry.last and check.integer(entry.last, 1, LINES_MAX, what .. ": last") }
end

---Runs the command whose output the evidence figure quotes, and stores that output in source.text.
---@param source table
local function send(source)
  if source.line then
    local output, _, notes = require("terminal.session").terminal(source.line)
    if output == "" and notes ~= "" then fail("%s has no output: %s", source.what, notes) end
    source.text = output
    return
  end
  if registry.is_node(source.actor) then
    source.text, source.heading = connections.cli_exchange(source.actor, source.heading)
    return
  end
  local reply, problem = source.actor:call(source.heading)
  source.text = problem and "(error) " .. problem or reply == nil and "(nil)" or type(reply) == "table" and shown(reply) or tostring(reply)
end

---@param source table
---@param line string
---@return boolean
local function keeps(source, line)
  for _, filter in ipairs(source.filters) do
    if type(filter) == "string" and line:find(filter) or registry.is_node(filter) and node_in(shorten(line)) == filter then return true end
  end
  return #source.filters == 0 and line:find "%S" ~= nil
end

---@param rows string[]
---@param source table
local function add_rows(rows, source)
  local lines = {}
  for line in source.text:gmatch "[^\r\n]+" do
    if keeps(source, line) then lines[#lines + 1] = line end
  end
  local count = math.min(#lines, source.last or #lines)
  if count > LINES_MAX then fail("%s has %d lines; select at most %d with only or last", source.what, count, LINES_MAX) end
  rows[#rows + 1] = ("source\t%s\t%s"):format(source.host or "-", shorten(source.heading))
  for i = #lines - count + 1, #lines do
    local line = shorten(lines[i])
    rows[#rows + 1] = ("line\t%s\t%s"):format(registry.node_hosts[node_in(line)] or "-", line)
  end
end

---Collects the texts that an evidence figure quotes, running their commands in order. Returns the rows of the FIGURE record, and each text in full.
---@param options FigureSpec
---@param count integer of its entries, including the kind
---@param backstage fun(fn: function)
---@return string[] rows
---@return string[] outputs
function evidence.read(options, count, backstage)
  if count < 2 or count > SOURCES_MAX + 1 then fail("figure \"evidence\" expects 1 to %d sources, such as %s", SOURCES_MAX, EXAMPLE) end
  local sources, rows = {}, {}
  for i = 2, count do sources[i - 1] = source_of(options[i], "figure \"evidence\": source " .. i - 1) end
  for _, source in ipairs(sources) do
    if source.is_log then source.text = source.actor:log() end
    if not source.text then backstage(function() send(source) end) end
    add_rows(rows, source)
  end
  return rows, tables.map(sources, function(source) return source.text end)
end

return evidence
