-- This module finds violations: states that a cluster must not have once its faults have ended. It reads the current state and the invariants;
-- causes.lua finds the causes. A violation has a `symptom` and a `text`, and names what it concerns in `node`, `other`, `slot` and `key`.
-- A disagreement has `subject`, the node about which another is wrong, and `is_about_epoch`.
local core = require "core"
local tables = require "base.tables"
local registry = require "hosts.registry"
local format = string.format

local violations = {}

---@param node Node
---@param key table
---@return boolean
function violations.holds(node, key) return core.stored(registry.node_hosts[node], key.name) ~= nil end

---Divides the slots into ranges within which every node lists one owner, and returns the first slot of each.
---@param nodes Node[]
---@return integer[]
local function range_starts(nodes)
  local starts = { [0] = true }
  for _, node in ipairs(nodes) do
    for ranges in node:nodes():gmatch "connected( [%d -]+)" do
      for first, last in ranges:gmatch "(%d+)-?(%d*)" do starts[tonumber(first)], starts[(tonumber(last) or tonumber(first)) + 1] = true, true end
    end
  end
  starts[16384] = nil
  return tables.sorted_keys(starts)
end

---@param cluster Cluster
---@param found table[]
local function find_in_slot_maps(cluster, found)
  for _, slot in ipairs(range_starts(cluster.nodes)) do
    local owner = cluster:owner(slot)
    if not owner then found[#found + 1] = { symptom = "no-owner", slot = slot, text = format("no primary claims slot %d", slot) } end
    for _, node in ipairs(owner and cluster.nodes or {}) do
      local seen = node:owner(slot)
      if seen ~= owner then
        found[#found + 1] = { symptom = seen and "wrong-owner" or "unassigned", slot = slot, node = node, other = seen,
          text = format("%s owns slot %d, but %s assigns it to %s", owner, slot, node, seen or "no node") }
      end
    end
  end
end

---@param cluster Cluster
---@param found table[]
local function find_in_replication(cluster, found)
  for _, node in ipairs(cluster:replicas()) do
    local primary = node:primary()
    if primary and primary:role() == "replica" then
      found[#found + 1] = { symptom = "chain", node = node, other = primary, text = format("%s replicates the replica %s", node, primary) }
    elseif node:replication() ~= "connected" then
      found[#found + 1] = { symptom = "disconnected", node = node, other = primary, text = format("%s does not replicate %s", node, primary) }
    end
  end
end

---Returns the violations in slot maps and replication, which the nodes may still correct by themselves.
---@param cluster Cluster
---@return table[]
function violations.of_topology(cluster)
  local found = {}
  for _, node in ipairs(cluster.nodes) do
    if node:status() ~= "running" then return { { symptom = "stopped", node = node, text = format("%s does not run", node) } } end
  end
  if not cluster:converged() then
    find_in_slot_maps(cluster, found)
    if not found[1] then
      local text, host, is_about_epoch = core.disagreement(registry.scope(cluster, "disagreement"))
      found[1] = { symptom = "disagreement", text = text, subject = host and registry.by_host[host], is_about_epoch = is_about_epoch }
    end
  end
  find_in_replication(cluster, found)
  return found
end

---@param cluster Cluster
---@param found table[]
function violations.add_open_slots(cluster, found)
  for _, node in ipairs(cluster:primaries()) do
    for slot, arrow in node:nodes():gmatch "%[(%d+)%-([<>])" do
      found[#found + 1] = { symptom = "open", node = node, slot = tonumber(slot),
        text = format("%s is still %s slot %s", node, arrow == "<" and "importing" or "migrating", slot) }
    end
  end
end

---@param cluster Cluster
---@param key table
---@return table?
local function key_violation(cluster, key)
  local owner = cluster:owner(key.slot)
  if not owner then return nil end -- the missing owner is reported as a violation of the slot
  if not violations.holds(owner, key) then
    local holder = tables.find(cluster:primaries(), function(node) return violations.holds(node, key) end)
    return { symptom = holder and "misplaced-key" or "lost-key", node = owner, other = holder,
      text = format("%s owns slot %d without the confirmed key %s, which %s has", owner, key.slot, key.name, holder or "no primary") }
  end
  for _, replica in ipairs(cluster:replicas_of(owner)) do
    if replica:replication() == "connected" and not violations.holds(replica, key) then
      return { symptom = "replica-lacks-key", node = replica, other = owner,
        text = format("%s replicates %s, but lacks the confirmed key %s", replica, owner, key.name) }
    end
  end
end

---@param cluster Cluster
---@param keys table[]
---@param found table[]
function violations.add_keys(cluster, keys, found)
  for _, key in ipairs(keys) do
    local violation = key.confirmed and key_violation(cluster, key)
    if violation then violation.key, violation.slot, found[#found + 1] = key, key.slot, violation end
  end
end

---Appends to `found` the first violation of each invariant of the protocol. Its field `seq` is the number of the violating trace record.
---@param found table[]
function violations.add_invariants(found)
  for number in ipairs((core.protocol())) do
    local text, seq = core.broken(number)
    if text then found[#found + 1] = { symptom = "invariant", seq = seq, text = text } end
  end
end

---Sends a write to the owner of each key's slot, and adds a violation for each error reply.
---@param cluster Cluster
---@param keys table[]
---@param found table[]
function violations.add_refusals(cluster, keys, found)
  local is_tried = {}
  for _, key in ipairs(keys) do
    if not is_tried[key.slot] then
      local owner = cluster:owner(key.slot)
      local _, err = owner:call("SET", key.name .. ":probe", "1")
      is_tried[key.slot] = true
      if err then found[#found + 1] = { symptom = "refusal", node = owner, slot = key.slot, text = format("%s refuses a write: %s", owner, err) } end
    end
  end
end

return violations
