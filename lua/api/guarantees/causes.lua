-- This module names the cause of a violated guarantee, such as a lost key. It uses only evidence from the history of the slot, key or node concerned.
-- tests/search/causes.txt describes each cause.
local core = require "core"
local tables = require "base.tables"
local registry = require "hosts.registry"

local causes = {}

---@param node Node
---@param rule string
---@return boolean
local function has_rule(node, rule) return core.has_rule(registry.node_hosts[node], rule) end

---Returns whether the node concludes from the heartbeat of a demoted primary that a failover has happened in that shard.
---@param node Node
---@return boolean
local function infers_failovers(node)
  return has_rule(node, "demoted-hands-over") or has_rule(node, "demotion-names-primary") or has_rule(node, "stale-demotion-dropped")
end

---@param defect table an occurrence that the diagnosis has found
---@param violation table
---@param past table
---@return any
local function explains(defect, violation, past)
  local node, symptom = registry.by_host[defect.host], violation.symptom
  if defect.id == "sub-replica" then return symptom == "chain" and violation.node == node end
  if defect.id == "lost-slot" and symptom == "chain" then return violation.other:primary() == node end -- this defect of `node` left a replica following a replica of `node`
  if defect.id == "lowered-epoch" then return violation.is_about_epoch and violation.subject == node end
  if defect.id == "stale-open-slot" then return symptom == "open" and violation.slot == defect.slot end
  if defect.id == "dropped-import" then return past.loss and past.loss.time == defect.time and not past.loss.is_at_start end
  if defect.id == "unsynced-promotion" then return past.successor and past.successor.time == defect.time end
  if defect.id == "emptied-replica" then return violation.key and (past.nodes[node].dropped or math.huge) <= defect.time end
  return tables.find(past.releases, function(release) return release.node == node and release.time == defect.time end)
end

---Returns "reverted-migration" if `shard` has kept or regained the slot, although a migration had given it to another shard.
---@param past table
---@param shard Node
---@param before integer?
---@return string?
local function reversal(past, shard, before)
  local has_owned, cause = false, nil
  for _, claim in ipairs(past.claims) do
    if before and claim.time > before then break end
    if claim.shard ~= shard then
      if has_owned and not claim.is_promotion then cause = "reverted-migration" end
    elseif not claim.is_promotion then
      has_owned, cause = true, nil
    end
  end
  return cause
end

---@param violation table
---@param past table
---@return string?
local function of_open_slot(violation, past)
  local node = past.nodes[violation.node]
  if past.is_interrupted then return "interrupted-migration" end
  if node.loaded and node.opened == node.loaded and not has_rule(violation.node, "stray-keys-deleted") then return "reopened-slot" end
  if node.inherits_mark then return reversal(past, node.shard) or past.has_partial_setslot and "partial-setslot" or nil end
end

---@param violation table
---@param past table
---@return string?
local function of_slot_map(violation, past)
  local node, other = violation.node, violation.other
  if past.is_interrupted and node:nodes():find("[" .. violation.slot .. "-<", 1, true) then return "import-blocked" end
  if other and infers_failovers(node) and not node:sees(other).primary then return "slot-on-replica" end
end

---@param past table
---@return string?
local function of_lost_key(_, past)
  local loss, successor = past.loss, past.successor
  if successor and successor.lacks_import then return "unreplicated-import" end
  if not loss then return nil end
  local winner = loss.winner
  if winner.shard == loss.shard then
    return winner.promoted and loss.import and (winner.held or -1) < loss.import.time and "unreplicated-import" or nil
  end
  if loss.change == "dropped" and loss.import then
    if loss.is_at_start then return "foreign-keys-deleted" end
    if loss.is_at_promotion then return "dropped-import" end
  end
  return winner.is_late and "late-takeover" or reversal(past, winner.shard, loss.time)
end

---@param violation table
---@param past table
---@return string?
local function of_chain(violation, past)
  if past.nodes[violation.node].is_misled then return "stale-role" end
end

---@param violation table
---@param past table
---@return string?
local function of_misplaced_key(violation, past)
  local keeper = past.keeper and past.nodes[past.keeper]
  if not keeper or not keeper.has_key then return of_lost_key(violation, past) end
  if past.is_interrupted and past.imports[keeper.shard] then return "interrupted-migration" end
  return reversal(past, past.nodes[violation.node].shard)
end

---@param violation table
---@param past table
---@return string?
local function of_disagreement(violation, past)
  local state = violation.subject and past.nodes[violation.subject]
  if state and state.primary and violation.subject:role() == "primary" then return "unelected-primary" end
end

local BY_SYMPTOM = { open = of_open_slot, unassigned = of_slot_map, ["wrong-owner"] = of_slot_map, ["misplaced-key"] = of_misplaced_key,
  ["lost-key"] = of_lost_key, chain = of_chain, disagreement = of_disagreement }

---Returns the cause of a violated invariant, or nil. The only known one is the defect lowered-epoch, in which a node overwrites its own epoch with that
---in the heartbeat of a new replica.
---@param violation table
---@param past table
---@return string?
local function of_invariant(violation, past)
  local record = core.record(violation.seq)
  if record.type ~= "PEER_EPOCH" or record.hosts.peer ~= record.host then return nil end
  local node = registry.by_host[record.host]
  local takes_stale_epoch = infers_failovers(node) and not has_rule(node, "stale-demotion-dropped")
  if takes_stale_epoch and past.nodes[node].followed[record.spans.time] then return "lowered-epoch" end
end

---@param violation table
---@param past table
---@param defects table[]
---@return string? id
function causes.find(violation, past, defects)
  if violation.symptom == "invariant" then return of_invariant(violation, past) end
  local defect = tables.find(defects, function(each) return explains(each, violation, past) end)
  if defect and defect.id == "stale-open-slot" and past.has_partial_setslot and not past.opened_in[past.nodes[violation.node].shard] then
    return "partial-setslot"
  end
  local find = BY_SYMPTOM[violation.symptom]
  return defect and defect.id or find and find(violation, past)
end

return causes
