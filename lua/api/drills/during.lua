-- This module plays one run of `drill --during` (docs/howto/reshard.md). With the setting fault=undisturbed, it observes the scenario's
-- operations, and reports a fault for each part. With such a fault, as in "n1 at 2.5s" or "tool at 2.5s", it injects that fault.
local core = require "core"
local duration, errors = require "base.duration", require "base.errors"
local scheduler, tables = require "base.scheduler", require "base.tables"
local registry = require "hosts.registry"
local operation = require "admin.operation"
local moments, outcome, narration = require "drills.moments", require "drills.outcome", require "narration"
local fail, shown = errors.fail, errors.shown

local during = {}
local UNDISTURBED = "undisturbed"
local running = {} -- the states of the operations that have begun and not ended
local before ---@type { time: integer, lost_keys: integer, seed: integer }?
local took, lost_keys, fullest, evicts = 0, 0, 0, false -- of the undisturbed operations that have ended
local failure ---@type string?
local is_interrupted = false -- the rest of the scenario is skipped

local function is_over() return #running == 0 end

---Returns whether this value of the setting `fault` is meant for this module.
---@param fault string
---@return boolean
function during.accepts(fault) return fault == UNDISTURBED or fault:find "^%S+ at %d%S*$" ~= nil end

local function interrupt()
  core.setting "fault" -- marks the setting as read, so that no further fault follows the end of the scenario
  is_interrupted = true
  core.skip_scenario()
end

-- Reports how the undisturbed operations have ended, and the faults that the other runs of the drill inject.
local function report_undisturbed()
  narration.report("operation", failure or "succeeds")
  narration.report("operation took", duration.from_ns(took))
  narration.report("memory percent", fullest)
  narration.report("evicts", evicts and "yes" or "no")
  moments.each(assert(before).seed, function(part, fault) narration.report("fault " .. part, fault) end)
end

local function conclude_failure()
  interrupt()
  report_undisturbed()
  narration.step "The operation fails"
  outcome.assess(assert(before), is_over)
  narration.expect(false, "the operation succeeds")
end

local function find_victim(name, fault)
  local names = { "tool" }
  for host = 0, registry.host_count - 1 do
    local node = registry.by_host[host]
    if registry.node_hosts[node] and node.name == name then return node end
    if registry.node_hosts[node] then names[#names + 1] = node.name end
  end
  if name ~= "tool" then fail("--set fault=%s: there is no node %s at that time%s", fault, shown(name), errors.hint(name, names)) end
end

local function inject(fault)
  local name, text = fault:match "^(%S+) at (%S+)$"
  local time = duration.to_ns(text, "--set fault")
  local is_early = time < core.now()
  if not is_early then core.sleep(time - core.now()) end
  if is_early or is_over() then fail("--set fault=%s: no operation is running at that time", fault) end
  local victim = find_victim(name, fault)
  local what = victim and name .. " crashes" or "the tool is killed"
  interrupt()
  narration.step("%s during the operation", victim and what or "The tool is killed")
  if victim then
    scheduler.wait_until(function() return victim:status() == "running" or is_over() end, "60s") -- the operation may be restarting it
    if victim:status() == "running" then victim:kill() end
  else
    for _, state in ipairs(running) do operation.kill(state) end
  end
  local has_survived = outcome.assess(assert(before), is_over, victim)
  narration.report("fault", fault)
  narration.report("operation", failure or is_over() and "succeeds" or "it has not ended")
  narration.expect(has_survived, "the cluster survives when %s", what)
end

local function has_evicted() return tables.find(core.damage(), function(row) return row.has_evicted end) ~= nil end

-- Returns how full the fullest primary is.
local function memory_percent()
  local most = 0
  for _, node in ipairs(registry.first_cluster.nodes) do
    if node:slots() > 0 then most = math.max(most, core.memory_percent(registry.node_hosts[node])) end
  end
  return most
end

---Attaches the drill to an operation that has just begun, through the callbacks that admin/operation.lua describes.
---@param state table
---@param fault string
---@param seed integer
function during.attach(state, fault, seed)
  local is_observed, start, lost_at_start = fault == UNDISTURBED, core.now(), outcome.lost_keys()
  if not before then
    before = { time = start, lost_keys = lost_at_start, seed = seed }
    if not is_observed then scheduler.spawn(inject, fault) end
  end
  running[#running + 1] = state
  if is_observed then
    moments.enter(state, {})
    state.on_step = moments.enter
  end
  function state.on_end()
    tables.remove(running, state)
    if state.result == nil and (is_observed or is_interrupted) then failure = failure or state.err or "it has ended without a result" end
    if is_observed and not is_interrupted then
      moments.finish(state)
      took, lost_keys, evicts = took + core.now() - start, lost_keys + outcome.lost_keys() - lost_at_start, has_evicted()
      fullest = memory_percent()
      if failure then scheduler.spawn(conclude_failure) end
    end
    if is_interrupted or failure then core.sleep(duration.MILLISECOND) end -- the task is ended here, before the scenario's next step
  end
end

---Ends a run whose scenario has reached its end without an interruption.
---@param fault string
function during.finish(fault)
  if not before then
    fail("the scenario has no operation to interrupt; add one, such as c:scale { primaries = 4 }, c:reshard or c:rolling_restart()")
  end
  assert(fault == UNDISTURBED, "a run with a fault ends in inject")
  report_undisturbed()
  narration.report("back", "yes")
  narration.report("keys lost", lost_keys)
  narration.expect(lost_keys == 0, "the operation succeeds, and loses no key")
end

return during
