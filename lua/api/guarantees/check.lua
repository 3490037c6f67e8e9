-- cluster:guarantees(): after its faults, a cluster must converge, serve every slot, and keep every key that WAIT has confirmed
-- (docs/internals/testing.md).
local core = require "core"
local duration, errors, object = require "base.duration", require "base.errors", require "base.object"
local tables = require "base.tables"
local registry = require "hosts.registry"
local operation = require "admin.operation"
local causes, history = require "guarantees.causes", require "guarantees.history"
local violations, writer = require "guarantees.violations", require "guarantees.writer"
local narration = require "narration"

local Guarantees = object.class("guarantees")
local states = {}
local STABLE_S, LIMIT_S = 3, 80 -- seconds: how long the cluster must stay stable, and the longest wait for that (over repl-timeout and MIGRATE's)
local MANUAL_FAILOVER_S = 5 -- the shortest wait, because a requested manual failover can still begin during this time

---@param self Cluster
---@return Guarantees
function registry.Cluster.methods.guarantees(self)
  registry.nodes_of(self, "guarantees")
  if #self:primaries() == 0 or #self:replicas() == 0 then
    errors.fail("guarantees needs a cluster with slots and replicas, as in cluster { replicas = 1, formed = true }")
  end
  local handle, shards = object.new(Guarantees), {}
  for _, replica in ipairs(self:replicas()) do shards[replica] = replica:primary() end
  states[handle] = { cluster = self, shards = shards, writer = writer.start(self) }
  return handle
end

Guarantees.methods.slots = writer.slots

---@param cluster Cluster
---@return boolean
local function is_stable(cluster)
  if not cluster:converged() or operation.is_running() or violations.of_topology(cluster)[1] then return false end
  return not tables.find(cluster:replicas(), function(replica) return replica:offset() ~= replica:primary():offset() end)
end

---@param cluster Cluster
---@return table[] violations that remain
local function settle(cluster)
  local stable = 0
  for waited = 1, LIMIT_S do
    core.sleep(duration.SECOND)
    stable = is_stable(cluster) and stable + 1 or 0
    if stable >= STABLE_S and waited > MANUAL_FAILOVER_S then break end
  end
  return violations.of_topology(cluster)
end

---@param self Guarantees
---@return string[] causes
function Guarantees.methods.check(self)
  local state = self and states[self] or errors.fail("call check with a colon, as in guarantees:check()")
  local cluster, keys = state.cluster, state.writer.keys
  state.writer.is_stopped = true
  local found = settle(cluster)
  violations.add_open_slots(cluster, found)
  violations.add_keys(cluster, keys, found)
  if #found == 0 then violations.add_refusals(cluster, keys, found) end
  violations.add_invariants(found)

  local ids, is_named = {}, {}
  local events, defects = found[1] and history.events(), found[1] and core.defects()
  for _, violation in ipairs(found) do
    local past = history.of(events, state.shards, violation.slot, violation.key and violation.key.name)
    local id = causes.find(violation, past, defects) or ("unexplained-" .. violation.symptom)
    if not is_named[id] then
      is_named[id], ids[#ids + 1] = true, id
      narration.expect(false, "%s: %s", id, violation.text)
      narration.report(id, 1)
    end
  end
  if #ids == 0 then narration.expect(true, "the cluster has converged, serves every slot, and has every confirmed key") end
  narration.report("confirmed", #tables.filter(keys, function(key) return key.confirmed end))
  return ids
end

return {}
