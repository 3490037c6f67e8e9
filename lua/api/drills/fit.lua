-- This module decides whether a rehearsal can tell that the data fits (docs/howto/reshard.md). A twin spreads the data that was not measured
-- evenly, but on the real cluster all of it may be in the slots that have moved.
local core = require "core"
local registry = require "hosts.registry"
local format = string.format

local fit = {}
local MEGABYTE = 1 << 20
local MEMORY_ERROR = 0.1 -- of a twin's used memory, as `make compare-sizes` measures it
local REMEDY = "Measure the slots with `slotscope twin --connect`, add --rdb, or write `even = true` in the twin's cluster if its data is even."
local least_room = math.huge -- of the operations so far, as a multiple of the received data

---@class FitHolder
---@field has_received boolean? It has slots of another shard.
---@field received integer The bytes of the keys that have come from unmeasured shards.
---@field doubt number How many more bytes its slots can have than in the twin.
---@field source table? One of those shards, and preferably one of unknown size.

---Adds what each present owner has of the slots of one shard.
---@param holders table<Node, FitHolder>
---@param source table An entry of registry.twin_primaries.
local function add_source(holders, source)
  local keys, slots = {}, {}
  for i = 1, #source.slots, 2 do
    for slot = source.slots[i], source.slots[i + 1] do
      local host = core.owner(slot)
      local owner = host and registry.by_host[host]
      if owner then
        local count, _, _, _, _, _, _, memory = core.slot_cost(host, host, slot, 10)
        local holder = holders[owner] or { received = 0, doubt = 0 }
        holders[owner], keys[owner], slots[owner] = holder, (keys[owner] or 0) + count, (slots[owner] or 0) + 1
        if not source.shard[owner] then
          holder.has_received = true
          if source.bytes ~= 0 then holder.received, holder.source = holder.received + memory, holder.source or source end
        end
      end
    end
  end
  for owner, count in pairs(keys) do
    local holder = holders[owner]
    if source.bytes then
      holder.doubt = holder.doubt + source.bytes * (1 - math.min(count / math.max(source.count, 1), 1))
    elseif not source.shard[owner] or owner:slots() > slots[owner] then
      holder.doubt, holder.source = math.huge, source
    end
  end
end

---@param node Node
---@param holder FitHolder
---@param free integer
local function note_doubt(node, holder, free)
  local room = holder.source.bytes and 1 + math.max(free, 0) / math.max(holder.received, 1) or 0
  if room >= least_room then return end
  least_room = room
  if room == 0 then
    core.note_unknown("fit", format("Whether the data fits is unknown, because the twin lacks the size of the data of %s. %s", holder.source.node, REMEDY))
    return
  end
  local received = holder.received / MEGABYTE
  core.note_unknown("fit", format("Whether the data fits is unknown, because not all data of %s was measured slot by slot. %s has room for %.1f MB, "
    .. "which is %.1f times the %.1f MB that it receives in the twin. %s", holder.source.node, node, received * room, room // 0.1 / 10, received, REMEDY))
end

---Notes a doubt if a node that has received slots could exceed its memory limit. Call it after each operation.
function fit.review()
  local holders = {}
  for _, source in ipairs(registry.twin_primaries) do add_source(holders, source) end
  for host = 0, registry.host_count - 1 do
    local node = registry.by_host[host]
    local holder = holders[node]
    if holder and (holder.has_received or holder.source) then
      local used, limit = core.memory_use(host)
      if holder.source and limit > 0 and used + holder.doubt > limit then
        note_doubt(node, holder, limit - used)
      elseif least_room == math.huge and used <= limit and used * (1 + MEMORY_ERROR) > limit then
        core.note_unknown("fit", format("Whether the data fits is unknown, because %s would use %d%% of its memory limit, and a real node can need %.0f%% more. "
          .. "Raise its maxmemory.", node, 100 * used // limit, 100 * MEMORY_ERROR))
      end
    end
  end
end

return fit
