-- move_slot, reshard and rebalance, and the forecast of their duration (docs/protocol.md §9.9 and §9.10).
local core = require "core"
local check, duration = require "base.check", require "base.duration"
local errors, object, tables = require "base.errors", require "base.object", require "base.tables"
local registry = require "hosts.registry"
local atomic, balance, admin = require "admin.atomic", require "admin.balance", require "admin.cli"
local migration, operation = require "admin.migrate", require "admin.operation"
local fail, shown, format, put, try = errors.fail, errors.shown, string.format, operation.put, admin.try
local cluster_methods = operation.methods

local resharding = {}
local UNKNOWN_PRIMARY = "*** The specified node (%s) is not known or not a master, please retry."
resharding.TARGET_AS_SOURCE = "*** It is not possible to use the target node as source node."

local move_options = { pipeline = "number", pace = "any", replace = "boolean", plan = "boolean", atomic = "boolean" }
local function read_move_options(options, allowed, method)
  for name, kind in pairs(move_options) do allowed[name] = kind end
  operation.check_options(options, allowed, method)
  return { pipeline = check.integer(options.pipeline or 10, 1, 100000, method .. ": pipeline"), replace = options.replace, plan = options.plan,
    atomic = options.atomic,
    pace = options.pace and duration.to_ns(options.pace, method .. ": pace") }
end

local FSYNC = 2000000 -- ns; target and source write a new config epoch to disk before they reply

-- Returns the round-trip time to each primary in ns, averaged over three PINGs. The result is indexed like the operation's node list, state.members.
local function measure(state)
  local spans = {}
  for i, member in ipairs(state.members) do
    if not member.is_replica then
      local start = core.now()
      for _ = 1, 3 do try(state, member, "PING") end
      spans[i] = (core.now() - start) // 3
    end
  end
  return spans
end

-- Prints for how long each node is blocked, and returns the forecast.
local function forecast_result(state, moves, sum, takes, blocked)
  for _, member in ipairs(state.members) do
    local busy = blocked[member.node]
    if busy then
      put(state, "  %s is blocked for %s in total, and for at most %s at a time\n", member.node.name, core.span_text(busy.total),
        core.span_text(busy.longest))
      blocked[member.node] = { total = duration.from_ns(busy.total), longest = duration.from_ns(busy.longest) }
    end
  end
  return object.strict({ slots = #moves // 3, keys = sum.keys, bytes = sum.bytes, takes = duration.from_ns(takes), blocked = blocked,
    moves = operation.plan_text(state, moves, function(member) return member.node.name end) }, "a forecast")
end

-- Estimates how long the planned slot migrations take, as the sum of commands, network round trips, work on keys and new epochs. Nothing is moved.
local function forecast(state, moves, how)
  local call, all, blocked, connected = measure(state), 0, {}, {}
  for _, span_of in pairs(call) do all = all + span_of end
  local sum = { commands = 0, migrates = 0, keys = 0, bytes = 0, epochs = 0 }
  local commands, ways, work, pauses = 0, 0, 0, 0
  for i = 1, #moves, 3 do
    local slot, from, to = moves[i], moves[i + 1], moves[i + 2]
    local source, target = registry.node_hosts[state.members[from].node], registry.node_hosts[state.members[to].node]
    local keys, migrates, bytes, leaving, arriving, longest = core.slot_cost(source, target, slot, how.pipeline)
    local way = 2 * core.way(source, target)
    -- Add the round trips for one slot: SETSLOT NODE at all primaries, IMPORTING at the target, and at the source MIGRATING, n MIGRATE and n + 1 GETKEYSINSLOT.
    commands = commands + all + call[to] + (2 * migrates + 2) * call[from]
    sum.commands = sum.commands + #admin.primaries(state) + 3 + 2 * migrates
    ways, work = ways + migrates * way, work + leaving + arriving
    local pair = from .. ">" .. to
    if migrates > 0 and not connected[pair] then connected[pair], ways = true, ways + way end -- the first MIGRATE opens a connection
    sum.migrates, sum.keys, sum.bytes = sum.migrates + migrates, sum.keys + keys, sum.bytes + bytes
    if moves[i - 1] ~= to then sum.epochs = sum.epochs + 1 end
    for place, busy in pairs { [from] = migrates * way + leaving + arriving, [to] = arriving } do
      local node = state.members[place].node
      blocked[node] = blocked[node] or { total = 0, longest = 0 }
      blocked[node].total = blocked[node].total + busy
      local at_once = place == from and (migrates > 0 and way + longest or 0) or arriving // math.max(migrates, 1)
      blocked[node].longest = math.max(blocked[node].longest, at_once)
    end
    pauses = pauses + (#admin.primaries(state) + 3 + 2 * migrates) * (how.pace or 0)
  end
  local takes = commands + ways + work + sum.epochs * FSYNC + pauses
  put(state, "\nForecast: %d slots with %d keys (%d bytes) will take %s\n", #moves // 3, sum.keys, sum.bytes, core.span_text(takes))
  put(state, "  = %s for %d commands + %s of network time for %d MIGRATE + %s of work on keys + %s for %d new epochs", core.span_text(commands),
    sum.commands, core.span_text(ways), sum.migrates, core.span_text(work), core.span_text(sum.epochs * FSYNC), sum.epochs)
  put(state, how.pace and " + %s of pauses\n" or "\n", how.pace and core.span_text(pauses) or nil)
  return forecast_result(state, moves, sum, takes, blocked)
end

-- Estimates the same for atomic migrations. Only the target works on keys in its main thread, and the tool notices the end at its next poll.
local function forecast_atomic(state, moves)
  local keys, bytes, takes, work, blocked = 0, 0, 0, 0, {}
  for i = 1, #moves, 3 do
    local from, to = state.members[moves[i + 1]], state.members[moves[i + 2]]
    local count, _, size, _, arriving = core.slot_cost(registry.node_hosts[from.node], registry.node_hosts[to.node], moves[i], 1)
    local busy = blocked[to.node] or { total = 0, longest = 0 }
    keys, bytes, work = keys + count, bytes + size, work + arriving
    blocked[to.node] = { total = busy.total + arriving, longest = math.max(busy.longest, arriving // math.max(count, 1)) }
    if moves[i + 4] ~= moves[i + 1] or moves[i + 5] ~= moves[i + 2] then
      local poll = atomic.poll_interval(from, to)
      takes, work = takes + (work // poll + 1) * poll, 0
    end
  end
  put(state, "\nForecast: %d slots with %d keys (%d bytes) will take %s by atomic migration\n", #moves // 3, keys, bytes, core.span_text(takes))
  return forecast_result(state, moves, { keys = keys, bytes = bytes }, takes, blocked)
end

---@param state table
---@param moves integer[] a flat list of triples: slot, index of the source, index of the target
---@param how table
---@param after fun(index: integer, has_failed: boolean?)? called after each move
---@return table result
function resharding.execute(state, moves, how, after)
  local is_atomic = atomic.is_chosen(state, how.atomic)
  if how.plan then return (is_atomic and forecast_atomic or forecast)(state, moves, how) end
  local start, keys = core.now(), 0
  operation.record_plan(state, moves)
  if is_atomic then keys = atomic.move(state, moves, how.quiet, after) end
  for i = 1, is_atomic and 0 or #moves, 3 do
    keys = keys + migration.move(state, state.members[moves[i + 1]], state.members[moves[i + 2]], moves[i], how)
    if after then after(i) end
  end
  return object.strict({ slots = #moves // 3, keys = keys, took = duration.from_ns(core.now() - start) }, "the result of the operation")
end

---@param state table
---@param id string
---@return integer index of that primary among the members
function resharding.primary_with(state, id)
  local member = admin.member_with(state, id:lower())
  if not member or member.is_replica then operation.abort(state, UNKNOWN_PRIMARY, id) end
  return assert(tables.index_of(state.members, member))
end

local function position_of(state, node)
  for i, member in ipairs(state.members) do
    if member.node == node and not member.is_replica then return i end
  end
  operation.put_error(state, UNKNOWN_PRIMARY, node:id() or node.name)
  local function is_node(member) return member.node == node end
  local absent = tables.find(state.skipped, is_node)
  operation.stop(absent and absent.failure or format("%s is %s", node, absent and "marked as failing"
    or tables.find(state.members, is_node) and "a replica, not a master" or "not a member of the cluster"))
end
local function owner_places(state, first, last)
  local list = {}
  first, last = first or 0, last or 16383
  for slot = first, last do list[slot + 1] = 0 end
  for place = #state.members, 1, -1 do -- if several members claim a slot, the first one wins
    for _, range in ipairs(state.members[place].ranges) do
      for slot = math.max(first, range[1]), math.min(last, range[2]) do list[slot + 1] = place end
    end
  end
  return list
end

---@param self Cluster
---@param slot integer
---@param to Node
---@param options MoveOptions?
---@return MoveResult|Forecast|Operation|nil result
---@return string? error
---@return string? output
function cluster_methods.move_slot(self, slot, to, options)
  local nodes = registry.nodes_of(self, "move_slot")
  slot = check.integer(slot, 0, 16383, "move_slot: the slot")
  registry.host_of(to, "move_slot: the target")
  options = options or {}
  local how = read_move_options(options, {}, "move_slot")
  return operation.run("move_slot", options, function(state)
    admin.load_healthy(state, nodes, "resharding")
    local from, target = owner_places(state, slot, slot)[slot + 1], position_of(state, to)
    if from == target then operation.abort(state, "slot %d is already on %s", slot, to.name) end
    return resharding.execute(state, { slot, from, target }, how)
  end, options.plan)
end

-- Formats the plan of a reshard: redis-cli prints a line for each slot, and valkey-cli one for each source node.
local function plan_lines(state, moves)
  local lines, slots = {}, {}
  for i = 1, #moves, 3 do
    local id = state.members[moves[i + 1]].id
    slots[#slots + 1] = moves[i]
    if not state.is_valkey then
      lines[#lines + 1] = format("    Moving slot %d from %s\n", moves[i], id)
    elseif moves[i + 4] ~= moves[i + 1] then
      local ranges = tables.map(tables.ranges(slots), function(range) return format("%d-%d", range[1], range[2]) end)
      lines[#lines + 1], slots = format("    Moving slot range %s from %s\n", table.concat(ranges, " "), id), {}
    end
  end
  return table.concat(lines)
end

local function print_plan(state, slots, sources, target, moves)
  operation.section(state, "plan", #moves // 3)
  put(state, "\nReady to move %d slots.\n  Source nodes:\n", slots)
  for _, source in ipairs(sources) do put(state, admin.member_text(state.members[source], 4)) end
  put(state, "  Destination node:\n" .. admin.member_text(state.members[target], 4) .. "  Resharding plan:\n")
  put(state, plan_lines(state, moves))
  operation.section(state, "plain")
end

---@param state table
---@param target integer
---@return integer[] indices
function resharding.other_primaries(state, target)
  local sources = {}
  for i, member in ipairs(state.members) do
    if not member.is_replica and i ~= target then sources[#sources + 1] = i end
  end
  return sources
end

---Plans a reshard, and prints the plan. `sources` and `target` are indices in state.members.
---@param state table
---@param slots integer
---@param sources integer[]
---@param target integer
---@return integer[] moves
function resharding.plan(state, slots, sources, target)
  local moves = core.plan_reshard(owner_places(state), sources, target, slots)
  print_plan(state, slots, sources, target, moves)
  return moves
end

-- Plans the migration of a range of slots to `target`. The slots are grouped by their present owner, so that each source is visited once.
local function plan_range(owners, first, last, target)
  local from, sources, moves = {}, {}, {}
  for slot = first, last do
    local source = owners[slot + 1]
    if source ~= target then
      if not from[source] then from[source], sources[#sources + 1] = {}, source end
      from[source][#from[source] + 1] = slot
    end
  end
  for _, source in ipairs(sources) do
    for _, slot in ipairs(from[source]) do
      moves[#moves + 1], moves[#moves + 2], moves[#moves + 3] = slot, source, target
    end
  end
  return moves, sources
end

-- Parses the option `slots`: a count, or a range such as "100-199". Returns the count, and for a range also its first and last slot.
local function read_slots(options)
  if type(options.slots) ~= "string" then return check.integer(options.slots, 1, 16384, "reshard: slots") end
  local first, last = options.slots:match "^(%d+)%-(%d+)$"
  if not first then fail("reshard: slots must be a number of slots or a range such as \"100-199\", not %s", shown(options.slots)) end
  first = check.integer(tonumber(first), 0, 16383, "reshard: the first slot")
  last = check.integer(tonumber(last), first, 16383, "reshard: the last slot")
  if options.from ~= nil then fail("reshard: a slot range moves from its current owners; remove from") end
  return last - first + 1, first, last
end

---@param self Cluster
---@param options ReshardOptions
---@return MoveResult|Forecast|Operation|nil result
---@return string? error
---@return string? output
function cluster_methods.reshard(self, options)
  local nodes = registry.nodes_of(self, "reshard")
  check.table(options, "reshard", "c:reshard { slots = 1000, to = c.TARGET }")
  local how = read_move_options(options, { slots = "any", to = "any", from = "any" }, "reshard")
  local slots, first, last = read_slots(options)
  registry.host_of(options.to, "reshard: to")
  local from = options.from
  if from ~= nil and (type(from) ~= "table" or registry.node_hosts[from]) then
    registry.host_of(from, "reshard: from")
    from = { from }
  end
  for i, each in ipairs(from or {}) do registry.host_of(each, "reshard: from, entry " .. i) end
  return operation.run("reshard", options, function(state)
    admin.load_healthy(state, nodes, "resharding")
    local sources, target = {}, position_of(state, options.to)
    if first then
      local moves, owners = plan_range(owner_places(state, first, last), first, last, target)
      if #moves == 0 then operation.abort(state, "slots %s are already on %s", options.slots, options.to.name) end
      print_plan(state, #moves // 3, owners, target, moves)
      return resharding.execute(state, moves, how)
    end
    for _, each in ipairs(from or {}) do
      local place = position_of(state, each)
      if place == target then operation.abort(state, resharding.TARGET_AS_SOURCE) end
      sources[#sources + 1] = place
    end
    if not from then sources = resharding.other_primaries(state, target) end
    return resharding.execute(state, resharding.plan(state, slots, sources, target), how)
  end, options.plan)
end

-- Splits a plan of slot moves into runs with the same source and target. Returns a table from each run's first index in `moves` to its number of slots.
local function groups_of(moves)
  local counts, first = {}, 1
  for i = 1, #moves, 3 do
    if moves[i + 1] ~= moves[first + 1] or moves[i + 2] ~= moves[first + 2] then first = i end
    counts[first] = (counts[first] or 0) + 1
  end
  return counts
end

---Plans a rebalance, and prints its first lines.
---@param state table
---@param weights table<Node, number>
---@param options { threshold: number?, use_empty: boolean? }
---@return integer[] moves
---@return fun(index: integer, has_failed: boolean?) print_progress
function resharding.plan_rebalance(state, weights, options)
  local taking, shares, total, threshold = {}, {}, 0, options.threshold or 2
  for i, member in ipairs(state.members) do
    if not member.is_replica and (member.slots > 0 or options.use_empty) then
      taking[#taking + 1], shares[#shares + 1] = i, weights[member.node] or 1
      total = total + shares[#shares]
    end
  end
  if total == 0 then operation.abort(state, "All weights are 0; give at least one primary a greater weight.") end
  local moves = core.plan_rebalance(owner_places(state), taking, shares, threshold)
  local groups = groups_of(moves)
  if #moves == 0 then put(state, "*** No rebalancing needed! All nodes are within the %.2f%% threshold.\n", threshold)
  else put(state, ">>> Rebalancing across %d nodes. Total weight = %.2f\n", #taking, total) end
  local function announce(i)
    if groups[i] then
      put(state, "Moving %d slots from %s to %s\n", groups[i], state.members[moves[i + 1]].address, state.members[moves[i + 2]].address)
    end
  end
  operation.section(state, "moves")
  announce(1)
  return moves, function(i, has_failed)
    if not has_failed then put(state, (groups[i + 3] or i + 3 > #moves) and "#\n" or "#") end
    announce(i + 3)
  end
end

---@param self Cluster
---@param options RebalanceOptions?
---@return RebalanceResult|Forecast|Operation|nil result
---@return string? error
---@return string? output
function cluster_methods.rebalance(self, options)
  local nodes = registry.nodes_of(self, "rebalance")
  options = options or {}
  local how = read_move_options(options, { weights = "table", threshold = "number", use_empty = "boolean", by = "string",
    last = "any" }, "rebalance")
  how.quiet = true
  local weights = options.weights or {}
  for node, weight in pairs(weights) do
    registry.host_of(node, "rebalance: weights")
    if type(weight) ~= "number" or weight < 0 then fail("rebalance: the weight of %s must be a non-negative number, not %s", node.name, shown(weight)) end
  end
  if options.by and options.by ~= "slots" then return balance.rebalance(self, options) end
  return operation.run("rebalance", options, function(state)
    admin.load_healthy(state, nodes, "rebalancing", true)
    local moves, after = resharding.plan_rebalance(state, weights, options)
    return resharding.execute(state, moves, how, after)
  end, options.plan)
end

return resharding
