-- This module has the globals of lessons: beat, figure, backstage (work that is not shown) and takeaway (a statement in the final summary).
local core = require "core"
local check, duration, errors, tables = require "base.check", require "base.duration", require "base.errors", require "base.tables"
local registry = require "hosts.registry"
local branches, figures, keyslot, narration = require "branches", require "figures", require "keyslot", require "narration"
local fail, shown = errors.fail, errors.shown

local lesson = {}
local state = narration.lesson
local TAKEAWAYS_MAX = 3

---@param text string
---@param ... any
function lesson.beat(text, ...)
  text = narration.sentence("beat", text, ...)
  if not text:find "%S" then fail "beat expects a sentence, not an empty string" end
  narration.check_on_stage "beat"
  if state.caption then return narration.begin_scene(text) end
  if not narration.is_lesson() then core.note("backstage", 0, "") end -- the source showed no call of beat, so write the record that normally starts a lesson
  state.has_begun = true
  narration.end_motion()
  core.note("beat", 0, "")
  core.note("say", 0, text)
end

local leave_backstage = setmetatable({}, { __close = function()
  state.backstage_depth = state.backstage_depth - 1
  narration.continue_scene()
end })

---@param fn function
---@return any ...
function lesson.backstage(fn)
  check.callback(fn, "backstage", "backstage(function() ... end)")
  narration.end_motion()
  if narration.is_lesson() then core.note("backstage", 0, "") end
  state.backstage_depth = state.backstage_depth + 1
  local _ <close> = leave_backstage
  return fn()
end

-- Helpers that build the tab-separated rows of a FIGURE record (sim/trace/narration/picture.h).

local cell = narration.cell

---@param value any
---@return boolean
local function is_list(value) return type(value) == "table" and not core.meta(value) and #tables.sorted_keys(value) == #value end

---Appends the hosts of a node, a client, a cluster or a list of them, each host only once.
---@param hosts integer[]
---@param actor any
---@param what string
local function add_hosts(hosts, actor, what)
  local members = registry.members[actor] and registry.members[actor].nodes or is_list(actor) and actor or { actor }
  for i = 1, actor == nil and 1 or #members do
    local member = members[i]
    local host = registry.node_hosts[member] or registry.client_hosts[member]
    if not host then
      local hint = registry.host_named(member) and "; write find(" .. shown(member) .. ") for that node" or ""
      fail("%s must be a node, a client or a cluster, not %s%s", what, shown(member), hint)
    end
    if not tables.index_of(hosts, host) then hosts[#hosts + 1] = host end
  end
end

---Returns the number of positional entries in `options`, including those that are nil.
---@param options table
---@return integer
local function entry_count(options)
  local count = 0
  for key in next, options do
    if math.type(key) == "integer" and key > count and key <= core.hosts_max then count = key end
  end
  return count
end

-- The global `figure`: validating its options and writing its record.

for _, kind in ipairs(figures) do -- these options apply to every kind of figure
  kind.options.clock, kind.options.loop, kind.options.steps, kind.options.current = "boolean", "texts", "texts", "integer"
end

---@param value any
---@param words string[]
---@param what string
---@return string
local function one_of(value, words, what)
  if #words == 0 then fail("%s: this figure has no optional parts; remove the option", what) end
  if not tables.index_of(words, value) then fail("%s: unknown word %s%s", what, shown(value), errors.hint(value, words)) end
  return value
end

-- For each type of figure option (see figures.lua), the function that validates one value and returns its text for the FIGURE record.
---@type table<string, fun(value: any, what: string, kind: table): any>
local CELLS = { keys = cell, texts = cell, text = cell }
local PLURAL = { keys = true, texts = true, parts = true }
function CELLS.parts(value, what, kind) return one_of(value, kind.parts, what) end
function CELLS.slot(value, what) return check.integer(value, 0, 16383, what) end
function CELLS.integer(value, what) return check.integer(value, 0, 1 << 40, what) end
function CELLS.time(value, what)
  local ns = duration.to_ns(value, what)
  if ns > core.now() then fail("%s must be a time in the past, such as an earlier result of now(), not %s", what, shown(value)) end
  return ns .. "ns" -- not rounded, because the time decides which events the figure shows
end
function CELLS.span(value, what) return duration.to_ns(value, what) .. "ns" end
function CELLS.boolean(value, what)
  if type(value) ~= "boolean" then fail("%s must be true or false, not %s", what, shown(value)) end
  return tostring(value)
end
-- A node may also be given as a host number, as `slotscope run TRACE --lua` writes it.
function CELLS.node(value, what) return registry.host_of(registry.by_host[value] or value, what) end

---@param kind table a row of figures.lua
---@param name string
---@param value any
---@return any[] cells
local function cells_of(kind, name, value)
  local type_name, what = kind.options[name], string.format("figure \"%s\": %s", kind[1], name)
  if type(type_name) == "table" then return { one_of(value, type_name, what) } end
  local cells = {}
  for _, each in ipairs(PLURAL[type_name] and is_list(value) and value or { value }) do
    local text = CELLS[type_name](each, what, kind)
    if not tables.index_of(cells, text) then cells[#cells + 1] = text end
  end
  return cells
end

---@param options any
---@return table kind
---@return integer number
local function kind_of(options)
  check.table(options, "figure", "figure { \"cluster\", c.n1, c.n4, keys = \"cart:mia\" }")
  local names = tables.map(figures, function(kind) return kind[1] end)
  if type(options[1]) ~= "string" then fail("figure expects its kind as the first entry, one of %s", table.concat(names, ", ")) end
  local index = tables.index_of(names, options[1])
  if not index then fail("figure: unknown kind %s%s", shown(options[1]), errors.hint(options[1], names)) end
  return figures[index], index - 1
end

---@param kind table
---@param options table
---@return integer[] hosts
---@return integer[] nodes those of them that are nodes
local function actors_of(kind, options)
  local what, allowed, hosts = "figure \"" .. kind[1] .. "\"", {}, {}
  for name in next, kind.options do allowed[name] = "any" end
  for i = 1, entry_count(options) do allowed[i] = "any" end
  check.options(options, allowed, what)
  if kind.has_sources then return {}, {} end
  for i = 2, entry_count(options) do add_hosts(hosts, options[i], what .. ": actor " .. i - 1) end
  local nodes = tables.filter(hosts, function(host) return registry.is_node(registry.by_host[host]) end)
  if kind.actors and (#hosts < kind.actors[1] or #hosts > kind.actors[2]) then
    fail("%s expects %d to %d nodes and clients, not %d", what, kind.actors[1], kind.actors[2], #hosts)
  end
  if #nodes < (kind.nodes or 0) then fail("%s expects at least %d nodes, not %d", what, kind.nodes, #nodes) end
  return hosts, nodes
end

---@param kind table
---@param nodes integer[]
---@param cells table<string, any[]>
local function watch(kind, nodes, cells)
  local keys = tables.filter(cells.keys or {}, function(key) return not key:find "{%d+%.%.%d+}" end)
  local slot = kind.watch == "slot" and (cells.slot and cells.slot[1] or cells.keys and cells.keys[1] and keyslot.slot_of(cells.keys[1])) or nil
  local heartbeats, load = kind.watch == "heartbeats", kind.watch == "load"
  if keys[1] or slot or heartbeats or load or registry.is_sampling then core.watch(table.concat(keys, "\n"), slot, nodes, heartbeats, load) end
  registry.is_sampling = heartbeats or load
end

---Appends rows for a figure that describe the node's disk: its kind of data file (RDB or AOF), which of `keys` are in it, and the number of slots in nodes.conf.
---@param rows string[]
---@param host integer
---@param keys string[]
local function add_disk(rows, host, keys)
  rows[#rows + 1] = "disk file\t" .. (core.data_file(host, "") or "none")
  for _, key in ipairs(keys) do
    if select(2, core.data_file(host, key)) then rows[#rows + 1] = "disk key\t" .. key end
  end
  local ranges, slots = (registry.by_host[host]:conf() or ""):match "myself[^\n]-connected([^\n[]*)", 0
  if not ranges then return end
  for first, last in ranges:gmatch "(%d+)%-?(%d*)" do slots = slots + (tonumber(last) or tonumber(first)) - tonumber(first) + 1 end
  rows[#rows + 1] = "disk slots\t" .. slots
end

---Appends a row for each node that now has the slot set in its owner_not_claiming_slot bitmap, because no trace record contains that bitmap.
---@param rows string[]
---@param nodes integer[]
---@param slot integer
local function add_unclaimed(rows, nodes, slot)
  for _, host in ipairs(nodes) do
    if core.is_unclaimed(host, slot) then rows[#rows + 1] = "unclaimed\t" .. host end
  end
end

---@param options FigureSpec
---@return string ... the outputs of its sources
function lesson.figure(options)
  local kind, number = kind_of(options)
  if kind[1] == "branches" then return branches.show(options) end
  local hosts, nodes = actors_of(kind, options)
  local rows, cells = tables.map(hosts, function(host) return "actor\t" .. host end), {}
  for i = 2, kind.actors and 1 or entry_count(options) do
    local members = registry.members[options[i]]
    if members then rows[#rows + 1] = "cluster\t" .. registry.node_hosts[members.nodes[1]] end
  end
  for _, name in ipairs(tables.names_of(options)) do
    cells[name] = cells_of(kind, name, options[name])
    for _, text in ipairs(cells[name]) do rows[#rows + 1] = (name == "keys" and "key" or name) .. "\t" .. text end
  end
  for _, word in ipairs(cells.show or {}) do
    if tables.index_of(cells.hide or {}, word) then fail("figure \"%s\": %s is in both show and hide; remove one", kind[1], shown(word)) end
  end
  local problem = kind.problem and kind.problem(cells, nodes, hosts)
  if problem then fail("figure \"%s\": %s", kind[1], problem) end
  if cells.loop and #cells.loop > 3 then fail("figure \"%s\": loop has three steps (observe, decide, act); remove the other texts", kind[1]) end
  local steps, current = #(cells.steps or {}), options.current or 0
  if (cells.steps or cells.current) and (steps < 2 or steps > 6 or current < 1 or current > steps) then
    fail("figure \"%s\": expected two to six steps, and the number of one of them as current", kind[1])
  end
  if kind.measures then require("mistakes").check_chart(cells.show or {}, narration.reported, kind.measures) end
  for _, keys in ipairs(cells.keys or {}) do require("mistakes").check_key_pattern(keys) end
  if cells.disk then add_disk(rows, cells.disk[1], cells.keys or {}) end
  if kind[1] == "gossip" and tables.index_of(cells.show or {}, "unclaimed") then add_unclaimed(rows, nodes, cells.slot and cells.slot[1] or 0) end
  local lines, outputs = {}, {}
  if kind.has_sources then lines, outputs = require("evidence").read(options, entry_count(options), lesson.backstage) end
  table.move(lines, 1, #lines, #rows + 1, rows)
  narration.end_motion()
  branches.choose_figure(number, table.concat(rows, "\n"))
  watch(kind, nodes, cells)
  narration.continue_scene()
  return table.unpack(outputs)
end

lesson.branch = branches.branch

local takeaway_count = 0

---@param statement TakeawaySpec
function lesson.takeaway(statement)
  local example = "takeaway { \"Keys move first.\", \"The slot changes its owner last.\", c.n1, \"cart:mia\", c.n4 }"
  check.table(statement, "takeaway", example)
  narration.check_outside_try "takeaway"
  if type(statement[1]) ~= "string" or type(statement[2]) ~= "string" then fail("takeaway expects a title and a sentence, as in %s", example) end
  local allowed = {}
  for i = 1, entry_count(statement) do allowed[i] = "any" end
  check.options(statement, allowed, "takeaway")
  local rows = { "title\t" .. cell(statement[1], "takeaway: the title"), "text\t" .. cell(statement[2], "takeaway: the sentence") }
  for i = 3, #allowed do
    local what, hosts = "takeaway: object " .. i - 2, {}
    if type(statement[i]) == "string" then rows[#rows + 1] = "object\t" .. cell(statement[i], what) else add_hosts(hosts, statement[i], what) end
    for _, host in ipairs(hosts) do rows[#rows + 1] = "actor\t" .. host end
  end
  if takeaway_count == TAKEAWAYS_MAX then fail("a lesson has at most %d takeaways; remove one", TAKEAWAYS_MAX) end
  takeaway_count = takeaway_count + 1
  core.note("takeaway", 0, table.concat(rows, "\n"))
end

return lesson
