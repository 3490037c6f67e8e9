-- This module plays one run of `drill --during` (docs/howto/reshard.md). With the setting fault=undisturbed, it observes the scenario's
-- operations, and chooses a fault for each part. With such a fault, as in "n1 at 2.5s" or "tool at 2.5s", it injects that fault.
local core = require "core"
local duration, errors = require "base.duration", require "base.errors"
local scheduler, tables = require "base.scheduler", require "base.tables"
local clients, registry = require "hosts.clients", require "hosts.registry"
local operation = require "admin.operation"
local drill, fit, moments, narration = require "drill", require "drills.fit", require "drills.moments", require "narration"
local fail, shown = errors.fail, errors.shown

local during = {}
local UNDISTURBED = "undisturbed"
local running = {} -- the states of the operations that have begun and not ended
local run_seed ---@type integer? set by the first operation
local is_interrupted = false -- the rest of the scenario is skipped

local function is_busy() return #running > 0 end

---Returns whether this value of the setting `fault` is meant for this module.
---@param fault string
---@return boolean
function during.accepts(fault) return fault == UNDISTURBED or fault:find "^%S+ at %d%S*$" ~= nil end

local function interrupt()
  core.setting "fault" -- marks the setting as read, so that no further fault follows the end of the scenario
  is_interrupted = true
  core.skip_scenario()
end

local function conclude_undisturbed()
  moments.each(assert(run_seed), core.drill_choose)
  drill.conclude(is_busy, "the cluster survives the operation")
end

local function conclude_failure()
  interrupt()
  narration.step "The operation fails"
  conclude_undisturbed()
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
  local time = duration.to_ns(fault:match "%S+$", "--set fault")
  local is_early = time < core.now()
  if not is_early then core.await_fault(time - core.now()) end
  fault = core.setting "fault" -- `slotscope drill` simulates the wait only once for a seed, and then sets each fault to test
  local name = fault:match "^%S+"
  if is_early or not is_busy() then fail("--set fault=%s: no operation is running at that time", fault) end
  local victim = find_victim(name, fault)
  local what = victim and name .. " crashes" or "the tool is killed"
  interrupt()
  core.drill_disturb(fault)
  narration.step("%s during the operation", victim and what or "The tool is killed")
  if victim then
    scheduler.wait_until(function() return victim:status() == "running" or not is_busy() end, "60s") -- the operation may be restarting it
    if victim:status() == "running" then victim:kill() end
  else
    for _, state in ipairs(running) do operation.kill(state) end
  end
  drill.conclude(is_busy, "the cluster survives when " .. what)
end

---Attaches the drill to an operation that has just begun, through the callbacks that admin/operation.lua describes.
---@param state table
---@param fault string
---@param seed integer
function during.attach(state, fault, seed)
  local is_observed = fault == UNDISTURBED
  if not run_seed then
    run_seed = seed
    if not clients.has_load(registry.first_cluster) then drill.start_load(registry.first_cluster) end
    core.drill_begin(is_observed and "undisturbed" or "during")
    if not is_observed then scheduler.spawn(inject, fault) end
  end
  running[#running + 1] = state
  if is_observed then
    moments.enter(state, {})
    state.on_step, state.on_handover = moments.enter, moments.note_handover
  end
  function state.on_end()
    tables.remove(running, state)
    local has_failed = is_observed and state.result == nil
    if is_observed and not is_interrupted then
      moments.finish(state)
      if has_failed then scheduler.spawn(conclude_failure) else fit.review() end
    end
    if is_interrupted or has_failed then core.sleep(duration.MILLISECOND) end -- the task is ended here, before the scenario's next step
  end
end

---Ends a run whose scenario has reached its end without an interruption.
---@param fault string
function during.finish(fault)
  if not run_seed then
    fail("the scenario has no operation to interrupt; add one, such as c:scale { primaries = 4 }, c:reshard or c:rolling_restart()")
  end
  assert(fault == UNDISTURBED, "a run with a fault ends in inject")
  conclude_undisturbed()
end

return during
