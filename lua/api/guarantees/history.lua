-- This module reads the history of one slot and one key from the trace, from which causes.lua infers why a guarantee was violated.
local core = require "core"
local registry = require "hosts.registry"
local keyslot = require "keyslot"

local history = {}
local TICK = 100000000 -- ns; a key that is deleted this soon after a promotion counts as lost by the promotion, because Redis 8.6 deletes it one turn later
local READERS = {} -- type of record -> function(past, event, node) that adds it to the history `past`; `node` is the state of the event's host

---@class NodePast
---@field shard Node the first primary of its present shard
---@field primary Node?
---@field has_slots table<Node, boolean> in its table
---@field started integer? when it last read its table from nodes.conf
---@field followed table<integer, boolean> the times at which a heartbeat announced a new replica of it
---@field is_misled boolean? it has taken its primary for a replica or an empty node, wrongly
---@field dropped integer? when it deleted the key with a lost slot, if it has not received it since
---@field owner Node? of the slot, in its table
---@field has_key boolean?
---@field held integer? when it last received the key
---@field loaded integer? when it last read a key of the slot from its disk
---@field granted integer? when the source of an atomic migration granted it the slot
---@field is_late boolean? the key was written before its takeover, but after that grant or on the source's successor
---@field promoted integer?
---@field inherits_mark boolean? the slot was open at its promotion
---@field opened integer? when it last got a mark on the slot

---@param past table
---@param event table
---@param winner NodePast whose data counts instead of the keeper's
local function record_loss(past, event, winner)
  local keeper = past.nodes[past.keeper]
  past.loss = { change = event.change, time = event.time, shard = keeper.shard, import = past.imports[keeper.shard],
    is_at_promotion = keeper.promoted and event.time - keeper.promoted <= TICK, is_at_start = keeper.loaded == event.time,
    winner = { shard = winner.shard, held = winner.held, promoted = winner.promoted, is_late = winner.is_late } }
end

function READERS.ROLE_CHANGED(past, event, node)
  local primary = event.primary and past.nodes[event.primary]
  node.primary = event.primary
  node.is_misled = event.reason == "its primary is a replica" and (node.is_misled or not node.has_slots[event.primary] and not primary.primary)
  if primary then
    node.shard = primary.shard
    return
  end
  node.promoted = event.time
  if not past.keeper or past.nodes[past.keeper].shard ~= node.shard then return end
  if node.has_key then
    past.keeper, past.loss, past.successor = event.node, nil, nil
  elseif not past.successor and (not past.loss or past.loss.change == "crashed") then
    local import = past.imports[node.shard]
    past.successor = { time = event.time, lacks_import = import and (node.held or -1) < import.time }
  end
end

function READERS.PROCESS_STARTED(_, event, node) node.started = event.time end

function READERS.PEER_PRIMARY(past, event, node)
  if event.primary == event.node and event.time ~= node.started then node.followed[event.time] = true end
  if event.primary and event.peer == node.primary and not past.nodes[event.peer].primary then node.is_misled = true end
end

function READERS.PEER_SLOTS(past, event, node)
  node.has_slots[event.peer] = event.slots > 0
  if not past.slot then return end
  local has = core.record_has_slot(event.seq, past.slot)
  if has == (node.owner == event.peer) then return end
  node.owner = has and event.peer or nil
  if event.peer ~= event.node then return end
  if not has then
    past.releases[#past.releases + 1] = event
    return
  end
  local is_promotion = node.promoted == event.time
  past.claims[#past.claims + 1] = { time = event.time, shard = node.shard, is_promotion = is_promotion }
  if node.has_key then past.keeper, past.loss, past.successor = event.node, nil, nil end
end

function READERS.SLOT_OPENED(past, event, node)
  if event.slot ~= past.slot then return end
  node.opened, node.inherits_mark = event.time, node.inherits_mark or node.promoted == event.time
  if node.promoted ~= event.time then past.opened_in[node.shard] = true end
end

function READERS.ATOMIC_MIGRATION(past, event, node)
  if not past.slot or not core.record_has_slot(event.seq, past.slot) then return end
  if event.step == "grants" and not event.importing then past.nodes[event.peer].granted = event.time end
  if event.step ~= "done" or not event.importing or not past.stored then return end
  local writer = past.stored.node
  local is_replaced = writer ~= event.peer and past.nodes[writer].shard == past.nodes[event.peer].shard and not past.nodes[event.peer].held
  node.is_late = is_replaced or node.granted and node.granted < past.stored.time
end

function READERS.OPERATION_PLAN(past, event)
  for first, last in event.slots:gmatch "(%d+)-?(%d*)=" do
    if past.slot and past.slot >= tonumber(first) and past.slot <= (tonumber(last) or tonumber(first)) then past.operation = event.operation end
  end
end

function READERS.OPERATION_MOVED(past, event)
  if event.slot == past.slot then past.operation, past.is_interrupted = nil, false end
end

function READERS.OPERATION_ENDED(past, event)
  if event.operation ~= past.operation then return end
  past.is_interrupted = not event.done
  if core.unreplicated_setslot(event.why) == past.slot then past.has_partial_setslot = true end
end

-- Tracks the key's `keeper`, the primary that is responsible for it. The key is lost when the keeper deletes it, or is succeeded by a node without
-- it.
function READERS.KEY_CHANGED(past, event, node)
  if event.change == "loaded" and keyslot.slot_of(event.key) == past.slot then node.loaded = event.time end
  if event.key ~= past.key then return end
  node.has_key, node.dropped = event.exists, event.change == "dropped" and event.time or nil
  if event.exists then node.held = event.time end
  if event.change == "stored" then past.keeper, past.stored = event.node, event end
  if event.change == "imported" and event.exists then past.imports[node.shard] = event end
  if event.node ~= past.keeper then return end
  if event.exists then past.loss = nil
  elseif event.change == "migrated" and event.from then past.keeper = event.from
  else record_loss(past, event, past.nodes[event.from or node.owner or event.node]) end
end

---@return table[] events with the fields of their records, and `seq`, `time` and `node`
function history.events()
  local events = {}
  for i, seq in ipairs(core.records(READERS)) do
    local event = core.record(seq)
    for name, host in next, event.hosts or {} do event[name] = registry.by_host[host] end
    event.seq, event.time, event.node = seq, event.spans.time, event.host and registry.by_host[event.host]
    events[i] = event
  end
  return events
end

---@param events table[]
---@param shards table<Node, Node> the first primary of each node's shard
---@param slot integer?
---@param key string?
---@return table past
function history.of(events, shards, slot, key)
  local past = { slot = slot, key = key, nodes = {}, claims = {}, releases = {}, imports = {}, opened_in = {} }
  setmetatable(past.nodes, { __index = function(nodes, node)
    nodes[node] = { shard = shards[node] or node, primary = shards[node], has_slots = {}, followed = {} }
    return nodes[node]
  end })
  for _, event in ipairs(events) do READERS[event.type](past, event, event.node and past.nodes[event.node]) end
  return past
end

return history
