-- This module records which nodes play which part in the scenario's operations over time, and chooses a moment and a node for each part.
-- The names of the parts are those of DRILL_KINDS_TABLE in sim/analysis/drill/drill.h.
local core = require "core"
local tables = require "base.tables"
local registry = require "hosts.registry"

local moments = {}
local PARTS = { "source", "target", "replica", "changed", "primary", "bystander", "tool" }
local TOOL = { { name = "tool" } }
-- 2^64 divided by the golden ratio. Its multiples spread any range of consecutive seeds evenly.
local GOLDEN = 0x9E3779B97F4A7C15
local AIMED_SHARE = 10 -- one crash of a target in so many is aimed at a handover

---@class OperationPhase
---@field first integer the first whole microsecond of the phase
---@field last integer? the last one, once it has ended
---@field step { source: Node?, target: Node?, changed: Node?, primary: Node? }
---@field nodes table<string, { name: string }[]> the nodes of each part

local phases = {} ---@type OperationPhase[]
local handovers = {} ---@type { target: Node, time: integer }[]
local present = {} ---@type table<table, OperationPhase>

local function last_microsecond() return (core.now() - 1) // 1000 end

local function find_parts(step)
  local function running(is_wanted)
    return tables.filter(registry.first_cluster.nodes, function(node) return node:status() == "running" and is_wanted(node) end)
  end
  local function only(node) return node and node:status() == "running" and { node } or {} end
  local source, target, changed = step.source, step.target, step.changed
  local primary = step.primary or changed and changed:status() == "running" and changed:primary() or nil
  return {
    source = only(source), target = only(target), changed = only(changed), primary = only(primary), tool = TOOL,
    replica = source and running(function(node) return node:primary() == source or node:primary() == target end) or {},
    bystander = running(function(node) return node:slots() > 0 and node ~= source and node ~= target and node ~= changed and node ~= primary end),
  }
end

---Ends the present phase of an operation.
---@param operation table
function moments.finish(operation)
  local phase = present[operation]
  if phase then phase.last, present[operation] = last_microsecond(), nil end
end

---Begins a phase in which an operation works on the nodes of `step`, unless it does so already.
---@param operation table
---@param step { source: Node?, target: Node?, changed: Node?, primary: Node? }
function moments.enter(operation, step)
  local phase = present[operation]
  if phase and step.source and phase.step.source == step.source and phase.step.target == step.target then return end
  moments.finish(operation)
  phase = { first = core.now() // 1000 + 1, step = step, nodes = find_parts(step) }
  phases[#phases + 1], present[operation] = phase, phase
end

---Notes that the target of a migration has replied to SETSLOT NODE just now, ahead of the broadcast of its claim.
---@param target Node
function moments.note_handover(target)
  local time = core.replied_before_bus(registry.node_hosts[target])
  if time > 0 then handovers[#handovers + 1] = { target = target, time = time } end
end

-- A crash of the target just after that reply leaves the slot with the dead node. The gap is so short that even spacing would miss it.
local function choose_handover(seed)
  local handover = handovers[(seed * GOLDEN >> 32) * #handovers // (1 << 32) + 1]
  local time = handover.time // 1000 + 1
  return string.format("%s at %d.%06ds", handover.target.name, time // 1000000, time % 1000000)
end

local function choose(part, seed)
  if part == "target" and #handovers > 0 and seed % AIMED_SHARE == 0 then return choose_handover(seed) end
  local function length(phase) return #phase.nodes[part] > 0 and math.max((phase.last or last_microsecond()) - phase.first + 1, 0) or 0 end
  local total = 0
  for _, phase in ipairs(phases) do total = total + length(phase) end
  local fraction = seed * GOLDEN >> 32 -- in units of 2^-32; `total` is multiplied in two halves, so that nothing overflows
  local offset = fraction * (total >> 32) + (fraction * (total & 0xFFFFFFFF) >> 32)
  for _, phase in ipairs(phases) do
    if offset < length(phase) then
      local nodes, time = phase.nodes[part], phase.first + offset
      return string.format("%s at %d.%06ds", nodes[seed % #nodes + 1].name, time // 1000000, time % 1000000)
    end
    offset = offset - length(phase)
  end
end

---Calls `visit` for each part that the operations have, with a value of the setting `fault` such as "n1 at 2.500000s".
---@param seed integer
---@param visit fun(part: string, fault: string)
function moments.each(seed, visit)
  for _, part in ipairs(PARTS) do
    local fault = choose(part, seed)
    if fault then visit(part, fault) end
  end
end

return moments
