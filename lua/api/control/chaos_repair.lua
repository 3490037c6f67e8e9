-- Under `serve --chaos`, this module diagnoses a cluster that does not recover by itself, and runs the suggested repair.
local core = require "core"
local duration, tables, registry = require "base.duration", require "base.tables", require "hosts.registry"
local health, selection, task = require "control.health", require "control.selection", require "control.chaos_task"
local MS, SECOND = duration.MILLISECOND, duration.SECOND

local repair = {}
repair.done = {} -- a description of each repair that was made
local ATTEMPTS_MAX = 3 -- repairs in a row; the count restarts when the cluster has healed
-- The diagnosed causes that --chaos repairs. Stopped nodes, network faults and settings are left alone, because the user's test
-- or scenario may intend them.
local REPAIRED_CAUSES = { ["uncovered-slots"] = true, ["two-owners"] = true, ["import-blocked"] = true }
local attempts, is_requested, may_close_slots = 0, false, false

local function diagnose(with_repairs)
  local cluster = registry.first_cluster
  return (core.explain(cluster and registry.scope(cluster, "explain"), with_repairs))
end

local function plain(text) return (text:gsub("[*`]", "")) end

local function repairable_cause(diagnosis)
  local cause = diagnosis.causes[1]
  if not cause or diagnosis.outlook ~= "stays" and not diagnosis.needs_repair then return nil end
  if cause.id == "open-slot" then return may_close_slots and cause or nil end
  return (cause.defect or REPAIRED_CAUSES[cause.id]) and cause or nil
end

local function is_other_than_command(step) return not step.lua:find ":admin%(" and not step.lua:find ":migrate_keys%(" end

local function is_harmless(plan) return not plan.loss and not tables.find(plan.steps, is_other_than_command) end

local function attempt()
  local diagnosis = diagnose(true)
  local cause, plan = repairable_cause(diagnosis), tables.find(diagnosis.repairs, is_harmless)
  if not cause or not plan then return end
  local text = plain(("%s Repair: %s."):format(cause.text, (plan.title:gsub("^%u", string.lower))))
  task.announce("the cluster does not recover by itself. %s", text)
  repair.done[#repair.done + 1] = ("%.3f s: %s"):format(core.now() / SECOND, text)
  for _, step in ipairs(plan.steps) do core.compile_step(step.lua)() end
  core.sleep(plan.steps[#plan.steps].after + SECOND)
end

local function needs_attempt()
  if health.is_moving_slots() or core.has_partition() then return false end
  if not is_requested and not health.problem() then
    attempts = 0
    return false
  end
  local is_needed = attempts < ATTEMPTS_MAX and repairable_cause(diagnose(false)) ~= nil
  is_requested = is_requested and is_needed
  return is_needed
end

---The task that watches the cluster. It repairs only a problem that two checks in a row have found, because messages in flight
---may resolve it.
function repair.watch()
  local interval, was_needed = math.max(250, 5 * #selection.nodes()) * MS, false
  while true do
    core.sleep(interval)
    local is_needed = needs_attempt()
    if is_needed and was_needed then
      attempts = attempts + 1
      local ok, err = pcall(attempt)
      if not ok then task.announce("the repair has failed: %s", tostring(err)) end
    end
    was_needed = is_needed and not was_needed
  end
end

---Asks the background task that repairs the cluster for a diagnosis, even if the cluster looks healthy. The task is allowed to close open
---slots only if `has_fault_failed`, which means that injecting the last fault raised an error.
---@param has_fault_failed boolean
function repair.request(has_fault_failed) is_requested, may_close_slots = true, has_fault_failed end

---@return boolean
function repair.is_pending() return is_requested end

---Returns why the cluster does not serve all slots, or nil if it does or is expected to recover by itself. With `is_overdue`, an
---expected recovery is ignored.
---@param is_overdue boolean
---@return string?
function repair.failure(is_overdue)
  if not health.problem() then return nil end
  local diagnosis = diagnose(false)
  if diagnosis.impact == "none" or diagnosis.outlook ~= "stays" and not is_overdue then return nil end
  return plain(diagnosis.clients .. (diagnosis.causes[1] and " " .. diagnosis.causes[1].text or ""))
end

return repair
