-- This module runs redis-cli --cluster reshard, rebalance and fix. Each function returns whether the exit status is 0.
local tables = require "base.tables"
local admin, fix = require "admin.cli", require "admin.fix"
local atomic, operation, resharding = require "admin.atomic", require "admin.operation", require "admin.reshard"
local tool_options = require "terminal.tool_options"
local format, put = string.format, operation.put

local tool_slots = {}
local MOVE_ERROR = "clusterManagerMoveSlot failed: %s"

local function ignores_failure(state) return state.is_valkey and not atomic.tool_has(state, "tool-reports-failure") end

-- Reads the answer to a prompt. Like redis-cli, it asks again after Ctrl-D.
local function answer(state, question)
  while true do
    local line = state.console.read(question)
    if line then return line end
  end
end

local function slot_count(state, count)
  if count and count > 0 then return math.min(count, 16384) end
  repeat count = tool_options.integer(answer(state, "How many slots do you want to move (from 1 to 16384)? "))
  until count >= 1 and count <= 16384
  return count
end

local function target_of(state, id)
  while not id or id == "" do id = answer(state, "What is the receiving node ID? ") end
  return resharding.primary_with(state, id)
end

local function sources_of(state, list, target)
  local sources = {}
  local function ask_next()
    local id = answer(state, format("Source node #%d: ", #sources + 1))
    return id ~= "done" and id or nil
  end
  if not list then
    put(state, "Please enter all the source node IDs.\n  Type 'all' to use all the nodes as source nodes for the hash slots.\n" ..
      "  Type 'done' once you entered all the source nodes IDs.\n")
  end
  for id in list and list:gmatch "[^,]+" or ask_next do
    if id == "all" then return resharding.other_primaries(state, target) end
    local source = resharding.primary_with(state, id)
    if source == target then operation.problem(state, resharding.TARGET_AS_SOURCE)
    elseif not tables.index_of(sources, source) then sources[#sources + 1] = source end
  end
  return sources
end

---@param state table
---@param arguments table
---@return boolean
function tool_slots.reshard(state, arguments)
  local console = state.console
  if not admin.check(state) then console.reject "*** Please fix your cluster problems before resharding" end
  local slots = slot_count(state, arguments.slots)
  local target = target_of(state, arguments.to)
  local sources = sources_of(state, arguments.from, target)
  if #sources == 0 then console.reject "*** No source nodes given, operation aborted." end
  local moves = resharding.plan(state, slots, sources, target)
  if not arguments.yes and not console.accepts "Do you want to proceed with the proposed reshard plan (yes/no)? " then return false end
  if #moves == 0 then return true end
  state.move_error, console.ignores_failure = MOVE_ERROR, ignores_failure(state)
  console.section "moves"
  resharding.execute(state, moves, { pipeline = arguments.pipeline, replace = arguments.replace, atomic = arguments.atomic },
    state.is_valkey and function(_, has_failed) put(state, has_failed and "" or "#") end or nil)
  return true
end

-- Parses the arguments of --cluster-weight, each of the form ID-PREFIX=NUMBER, into a table from node to weight.
local function weights_of(state, words)
  local weights = {}
  for _, word in ipairs(words) do
    local prefix, digits = word:match "^(.-)=(.*)$"
    local member = tables.find(state.members, function(each) return each.id:sub(1, #prefix) == prefix:lower() end) or
      operation.abort(state, "*** No such master node %s", prefix)
    local weight = tool_options.number(digits)
    if weight ~= 0 and (weight < 1e-9 or weight > 1e9) then
      state.console.decline("The weight %s is out of range; use 0, or a number from 1e-9 to 1e9.", digits)
    end
    weights[member.node] = weight
  end
  return weights
end

---@param state table
---@param arguments table
---@return boolean
function tool_slots.rebalance(state, arguments)
  local weights = weights_of(state, arguments.weights or {})
  if not admin.check(state, true) then operation.abort(state, "*** Please fix your cluster problems before rebalancing") end
  local moves, print_progress = resharding.plan_rebalance(state, weights, arguments)
  if arguments.simulate or #moves == 0 then
    for i = 1, #moves, 3 do print_progress(i) end
    return true
  end
  state.move_error = state.is_valkey and MOVE_ERROR or "*** clusterManagerMoveSlot: %s"
  state.console.ignores_failure = ignores_failure(state)
  resharding.execute(state, moves, { pipeline = arguments.pipeline, replace = arguments.replace, atomic = arguments.atomic, quiet = true }, print_progress)
  return true
end

---@param state table
---@param arguments table
---@return boolean
function tool_slots.fix(state, arguments)
  state.with_unreachable, state.replace, state.pipeline = arguments.with_unreachable, arguments.replace, arguments.pipeline
  admin.info(state)
  return fix.check(state) or state.fixed.uncovered > 0 or state.fixed.open > 0 and not state.is_declined
end

return tool_slots
