-- c:rebalance { by = "keys" | "bytes" | "operations" }: gives each primary its share of the data or of the requests.
local core = require "core"
local duration, errors = require "base.duration", require "base.errors"
local object, tables = require "base.object", require "base.tables"
local databases, registry = require "hosts.databases", require "hosts.registry"
local executor, fix, operation = require "admin.executor", require "admin.fix", require "admin.operation"
local session, topology = require "admin.session", require "admin.topology"
local fail, shown, format, put = errors.fail, errors.shown, string.format, operation.put

local balance = {}

-- One function for each value of the option `by` of rebalance. Each returns a table from slot to its load (keys, bytes or requests); nil means 0.
local weigh = {}
function weigh.keys(state, owner)
  local weights = {}
  for slot = 0, 16383 do
    local node = owner[slot] and owner[slot].node
    -- COUNTKEYSINSLOT counts in one database only, and it counts a placeholder once.
    if node and (databases.count(node) > 1 or registry.has_placeholders) then
      weights[slot] = core.slot_cost(registry.node_hosts[node], registry.node_hosts[node], slot, 10)
    elseif node then
      weights[slot] = session.request(state, node, format("CLUSTER COUNTKEYSINSLOT %d", slot))
    end
  end
  return weights
end
function weigh.bytes(_, owner)
  local weights = {}
  for slot = 0, 16383 do
    local host = owner[slot] and registry.node_hosts[owner[slot].node]
    if host then weights[slot] = select(3, core.slot_cost(host, host, slot, 10)) end
  end
  return weights
end
-- Redis 7.0 does not count operations per slot, so the metrics of the clients are used.
function weigh.operations(state)
  local weights = {}
  for _, row in ipairs(state.cluster:measures { last = duration.from_ns(state.last) }.slots) do weights[row.slot] = row.operations end
  return weights
end

-- Chooses the slots to move, heaviest first, so that few are needed. A slot stays if it weighs more than its node's excess load.
local function choose_moves(slots, loads, rows, wants)
  local moves = {}
  for _, row in ipairs(rows) do
    for _, each in ipairs(slots[row] or {}) do
      if each.weight <= loads[row] - wants[row] then
        local taker, room
        for _, other in ipairs(rows) do
          local free = wants[other] - loads[other]
          if other ~= row and (not taker or free > room) then taker, room = other, free end
        end
        if taker and each.weight <= room then
          loads[row], loads[taker] = loads[row] - each.weight, loads[taker] + each.weight
          moves[#moves + 1] = { slot = each.slot, from = row, to = taker }
        end
      end
    end
  end
  return moves
end

local function steps_of(moves)
  local steps, pairs_seen = {}, {}
  tables.sort(moves, function(a, b) return a.slot < b.slot end)
  for _, move in ipairs(moves) do
    local key = move.from.place .. ">" .. move.to.place
    if not pairs_seen[key] then
      pairs_seen[key] = { "move", move.from.node, other = move.to.node, slots = {} }
      steps[#steps + 1] = pairs_seen[key]
    end
    pairs_seen[key].slots[#pairs_seen[key].slots + 1] = move.slot
  end
  return steps
end

local function plan(state, view, options)
  local owner, rows, slots, loads, wants, total, parts = topology.slot_owners(view.rows), {}, {}, {}, {}, 0, 0
  local weights = weigh[options.by](state, owner)
  for _, row in ipairs(view.rows) do
    if row.answers and (row.slots > 0 or options.use_empty and not row.is_replica) then
      rows[#rows + 1], slots[row], loads[row] = row, {}, 0
      parts = parts + (options.weights and options.weights[row.node] or 1)
    end
  end
  for slot = 0, 16383 do
    local row, weight = owner[slot], weights[slot] or 0
    if slots[row] and weight > 0 then
      slots[row][#slots[row] + 1] = { slot = slot, weight = weight }
      loads[row], total = loads[row] + weight, total + weight
    end
  end
  local result, off = { nodes = {}, hot = {} }, false
  for i, row in ipairs(rows) do
    wants[row] = total * (options.weights and options.weights[row.node] or 1) / parts
    off = off or math.abs(loads[row] - wants[row]) > wants[row] * (options.threshold or 2) / 100
    tables.sort(slots[row], function(a, b) return a.weight > b.weight end)
    result.nodes[i] = { node = row.node, before = total > 0 and loads[row] / total or 0, slots = 0 }
    for _, each in ipairs(slots[row]) do
      if each.weight <= total / #rows then break end
      result.hot[#result.hot + 1] = object.strict({ slot = each.slot, node = row.node, share = each.weight / total }, "the hot slot")
    end
  end
  local moves = off and choose_moves(slots, loads, rows, wants) or {}
  for i, row in ipairs(rows) do
    result.nodes[i].after = total > 0 and loads[row] / total or 0
    result.nodes[i].slots = #tables.filter(moves, function(move) return move.to == row end)
    object.strict(result.nodes[i], "the entry of nodes")
  end
  return steps_of(moves), result
end

---@param self Cluster
---@param options table
---@return any result
---@return any error
---@return string? output
function balance.rebalance(self, options)
  if not weigh[options.by] then fail("rebalance: by must be \"slots\", \"keys\", \"bytes\" or \"operations\", not %s", shown(options.by)) end
  if options.plan then fail("rebalance: plan = true requires by = \"slots\"; remove by = %s", shown(options.by)) end
  local last = options.last and duration.to_ns(options.last, "rebalance: last") or 60 * duration.SECOND
  return executor.run(self, "rebalance_by_" .. options.by, options, function(state)
    state.last = last
    fix.repair(state)
    local steps, result = plan(state, topology.await_stable(state), options)
    local at = 0
    executor.execute(state, function()
      at = at + 1
      return { table.unpack(steps, at) }
    end)
    for _, each in ipairs(result.nodes) do
      put(state, "%s has %.1f %% of the %s (before: %.1f %%) and received %d slots.\n", each.node, each.after * 100, options.by, each.before * 100, each.slots)
    end
    for _, hot in ipairs(result.hot) do
      put(state, "Slot %d alone has %.1f %% of the %s. It stays on %s, because a slot cannot be divided.\n", hot.slot, hot.share * 100, options.by, hot.node)
    end
    result.slots, result.keys, result.took = state.moved.slots, state.moved.keys, duration.from_ns(core.now() - state.began)
    return object.strict(result, "the result of rebalance")
  end)
end

return balance
