-- c:spread_zones(): restores a layout that survives the loss of any one zone, in as few steps as possible.
local core = require "core"
local duration, object, tables = require "base.duration", require "base.object", require "base.tables"
local registry = require "hosts.registry"
local executor, operation, topology = require "admin.executor", require "admin.operation", require "admin.topology"
local format, cluster_methods = string.format, operation.methods

local placement = {}

-- Returns the most primaries that one zone can hold while those outside it are still a majority. A shard is { primary = row, replicas = rows }.
local function most_of(shards) return #shards - (#shards // 2 + 1) end

local function zones_of_layout(view)
  local zones, seen = {}, {}
  for _, row in ipairs(view.rows) do
    local zone = row.node.zone
    if row.answers and not seen[zone] then seen[zone], zones[#zones + 1] = true, zone end
  end
  return zones
end

-- Returns a message that explains why no layout of these shards can survive the loss of a zone, or nil if nothing rules that out.
local function impossible(shards, zones)
  if #zones < 2 then return "All nodes are in one zone." end
  local most = most_of(shards)
  if #shards > most * #zones then
    local part = (#shards + #zones - 1) // #zones
    return format("%d primaries in %d zones: one zone has at least %d of them, which leaves %d, not a majority of %d. %s", #shards, #zones, part,
      #shards - part, #shards, #zones == 2 and "Two zones are never enough." or
      format("%d primaries can be spread over %d zones.", #shards + 1, #zones))
  end
  local replicas, alone = 0, nil
  for _, shard in ipairs(shards) do
    replicas = replicas + #shard.replicas
    if #shard.replicas == 0 then alone = shard.primary.node end
  end
  if replicas < #shards then return format("%s has no replica, so its slots are lost with its zone.", alone) end
end

-- Returns a table from zone to the node of this shard that could be its primary there. The current primary has priority.
local function places_of(shard)
  local places = { [shard.primary.node.zone] = shard.primary }
  for _, row in ipairs(shard.replicas) do
    if row.answers then places[row.node.zone] = places[row.node.zone] or row end
  end
  return places
end

-- Plans failovers so that `zone`, which has too many primaries, has one fewer, and a zone with room has one more. They can lead through other
-- zones. It chooses the way that leaves the fewest failovers in the whole plan.
local function relieve(zone, zones, shards, at, counts, most)
  local cost, from = { [zone] = 0 }, {}
  for _ = 1, #zones do
    for i, shard in ipairs(shards) do
      local here = at[i]
      if cost[here] then
        for _, there in ipairs(zones) do
          if there ~= here and shard.places[there] then
            local home = shard.primary.node.zone
            local sum = cost[here] + (here == home and 1 or there == home and -1 or 0)
            if there ~= zone and (not cost[there] or sum < cost[there]) then cost[there], from[there] = sum, i end
          end
        end
      end
    end
  end
  local best
  for _, there in ipairs(zones) do
    if cost[there] and there ~= zone and (counts[there] or 0) < most and (not best or cost[there] < cost[best]) then best = there end
  end
  if not best then return false end
  counts[best], counts[zone] = (counts[best] or 0) + 1, counts[zone] - 1
  local turns = 0
  while best ~= zone and turns <= #zones do
    local shard = from[best]
    best, at[shard], turns = at[shard], best, turns + 1
  end
  return true
end

-- Returns the failovers after which no zone has too many primaries, or nil if failovers alone cannot achieve that.
local function plan_failovers(shards, zones)
  local at, counts, most, successors = {}, {}, most_of(shards), {}
  for i, shard in ipairs(shards) do
    shard.places = places_of(shard)
    at[i] = shard.primary.node.zone
    counts[at[i]] = (counts[at[i]] or 0) + 1
  end
  for _, zone in ipairs(zones) do
    while (counts[zone] or 0) > most do
      if not relieve(zone, zones, shards, at, counts, most) then return nil end
    end
  end
  for i, shard in ipairs(shards) do
    if at[i] ~= shard.primary.node.zone then successors[#successors + 1] = { row = shard.places[at[i]], old = shard.primary } end
  end
  return successors
end

local function has_all_in_one(shard)
  for _, row in ipairs(shard.replicas) do
    if row.node.zone ~= shard.primary.node.zone then return false end
  end
  return true
end

-- Rates how the shards are placed in the zones; lower is better. Each shard within a single zone counts 1000, and each failover needed to
-- balance the primaries counts 1 (500 in all if failovers cannot balance them).
local function badness(shards, zones)
  local sum = 0
  for _, shard in ipairs(shards) do
    if has_all_in_one(shard) then sum = sum + 1000 end
  end
  local successors = plan_failovers(shards, zones)
  return sum + (successors and #successors or 500)
end

-- Tries every swap of two replicas between shards, and every transfer of one. Returns the change that best spreads the shards over the zones, as a
-- list of { replica, new primary }.
local function best_exchange(shards, zones)
  local best, least = nil, badness(shards, zones)
  local function consider(moves)
    local value = badness(shards, zones) + #moves
    if value < least then best, least = moves, value end
  end
  for i, one in ipairs(shards) do
    for j, other in ipairs(shards) do
      for a, row in ipairs(i ~= j and { table.unpack(one.replicas) } or {}) do
        if #one.replicas > #other.replicas then
          table.remove(one.replicas, a)
          other.replicas[#other.replicas + 1] = row
          consider { { row, other.primary } }
          other.replicas[#other.replicas] = nil
          table.insert(one.replicas, a, row)
        end
        for b, back in ipairs(i < j and other.replicas or {}) do
          if row.node.zone ~= back.node.zone then
            one.replicas[a], other.replicas[b] = back, row
            consider { { row, other.primary }, { back, one.primary } }
            one.replicas[a], other.replicas[b] = row, back
          end
        end
      end
    end
  end
  return best
end

local function follow(shards, row, primary)
  for _, shard in ipairs(shards) do tables.remove(shard.replicas, row) end
  for _, shard in ipairs(shards) do
    if shard.primary == primary then shard.replicas[#shard.replicas + 1] = row end
  end
end

---@param view table
---@return table[] steps
---@return string? error
function placement.plan(view)
  local shards, steps = tables.filter(topology.shards(view), function(shard) return shard.primary.slots > 0 end), {}
  local zones = zones_of_layout(view)
  local why = impossible(shards, zones)
  if why then return steps, why end
  while badness(shards, zones) >= 500 do
    local moves = best_exchange(shards, zones)
    if not moves then return {}, "No reassignment of replicas survives the loss of every single zone. Add replicas in other zones." end
    for _, move in ipairs(moves) do
      steps[#steps + 1] = { "follow", move[1].node, other = move[2].node }
      follow(shards, move[1], move[2])
    end
  end
  for _, successor in ipairs(plan_failovers(shards, zones)) do steps[#steps + 1] = { "promote", successor.row.node, other = successor.old.node } end
  return steps
end

---@param self Cluster
---@param options PacedOptions?
---@return SpreadResult|Operation|nil result
---@return string? error
---@return string? output
function cluster_methods.spread_zones(self, options)
  registry.nodes_of(self, "spread_zones")
  options = operation.check_options(options or {}, { pace = "any" }, "spread_zones")
  return executor.run(self, "spread_zones", options, function(state)
    local promoted, moved = 0, 0
    for _, step in ipairs(executor.execute(state, function(view)
      local steps, why = placement.plan(view)
      if why then operation.abort(state, "%s", why) end
      return steps
    end)) do
      if step[1] == "promote" then promoted = promoted + 1 else moved = moved + 1 end
    end
    return object.strict({ promoted = promoted, moved = moved, took = duration.from_ns(core.now() - state.began) }, "the result of spread_zones")
  end)
end

return placement
