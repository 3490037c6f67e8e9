-- c:scale(): adds or removes shards and replicas, and moves as few slots as possible.
local core = require "core"
local check, duration, errors = require "base.check", require "base.duration", require "base.errors"
local object, tables = require "base.object", require "base.tables"
local registry = require "hosts.registry"
local executor, operation = require "admin.executor", require "admin.operation"
local causes, replace, topology = require "admin.causes", require "admin.replace", require "admin.topology"
local fail, cluster_methods = errors.fail, operation.methods

local scale = {}

local function count_zone(rows, zone)
  local count = 0
  for _, row in ipairs(rows) do
    if row.node.zone == zone then count = count + 1 end
  end
  return count
end

-- Selects the `count` primaries to remove: those with the fewest slots. Among nearly equal ones, it prefers the zone with the most primaries, then the last in `owners`.
local function choose_leaving(owners, count)
  local leaving = {}
  for _ = 1, count do
    local fewest, last, most = 16384, nil, 0
    for _, row in ipairs(owners) do fewest = math.min(fewest, row.slots) end
    for _, row in ipairs(owners) do
      local peers = count_zone(owners, row.node.zone)
      if row.slots <= fewest + 16384 // #owners // 50 and peers >= most then last, most = row, peers end
    end
    leaving[#leaving + 1] = tables.remove(owners, last)
  end
  return leaving
end

-- Plans the slot migrations that give each primary in `keep` an equal share of the slots, and leave none to those in `leaving`.
local function share_out(view, keep, leaving)
  local owner, has, wants, steps = topology.slot_owners(view.rows), {}, {}, {}
  for _, list in ipairs { keep, leaving } do
    for _, row in ipairs(list) do has[row] = {} end
  end
  for slot = 0, 16383 do
    local list = has[owner[slot]]
    if list then list[#list + 1] = slot end
  end
  local by_slots = { table.unpack(keep) } -- if the slots do not divide evenly, the nodes with the most get one extra
  tables.sort(by_slots, function(a, b) return #has[a] > #has[b] end)
  for i, row in ipairs(by_slots) do wants[row] = 16384 // #keep + (i <= 16384 % #keep and 1 or 0) end
  local takers, at = {}, 1
  for _, row in ipairs(keep) do
    if #has[row] < wants[row] then takers[#takers + 1] = { row = row, room = wants[row] - #has[row] } end
  end
  local function give(row, count)
    local first = #has[row] - count + 1
    while count > 0 and takers[at] do
      local taker = takers[at]
      local part = math.min(count, taker.room)
      steps[#steps + 1] = { "move", row.node, other = taker.row.node, slots = table.move(has[row], first, first + part - 1, 1, {}) }
      first, count, taker.room = first + part, count - part, taker.room - part
      if taker.room == 0 then at = at + 1 end
    end
  end
  for _, row in ipairs(leaving) do give(row, #has[row]) end
  for _, row in ipairs(keep) do
    if #has[row] > wants[row] then give(row, #has[row] - wants[row]) end
  end
  return steps
end

-- Removes a reachable node from `pool` and returns it. To spread nodes over zones, it picks the one whose zone has the fewest of the nodes in `taken`.
local function pick(pool, taken)
  local best, fewest
  for _, row in ipairs(pool) do
    local count = count_zone(taken, row.node.zone)
    if row.answers and (not best or count < fewest) then best, fewest = row, count end
  end
  return best and tables.remove(pool, best)
end

-- Returns the zone for a new node: the one with the fewest of the nodes in `taken`, or in a tie with the fewest nodes overall.
local function emptiest_zone(view, taken)
  local best, fewest, all
  for _, row in ipairs(view.rows) do
    local zone = row.node.zone
    local count, total = count_zone(taken, zone), count_zone(view.rows, zone)
    if not best or count < fewest or count == fewest and total < all then best, fewest, all = zone, count, total end
  end
  return best
end

-- Describes the nodes that c:scale has started but that have not joined the cluster yet, in the same form as the members in `view`.
local function spare_rows(view, notes)
  local rows = {}
  for _, node in ipairs(notes.spares) do
    if not view.of[node] then rows[#rows + 1] = { node = node, slots = 0, is_new = true, answers = true } end
  end
  return rows
end

-- Returns two lists: the primaries with slots, and the unused nodes, which have no slots and replicate no primary.
local function sort_rows(view, notes)
  local owners, free = {}, spare_rows(view, notes)
  for _, row in ipairs(view.rows) do
    if row.slots > 0 then owners[#owners + 1] = row
    elseif not row.primary then free[#free + 1] = row end
  end
  tables.sort(free, function(a, b) return registry.node_hosts[a.node] < registry.node_hosts[b.node] end)
  return owners, free
end

-- Like redis-cli, the operation goes on without an unreachable replica. That replica still counts for its shard, but gets no new role.
local function must_answer(state, view)
  for _, row in ipairs(view.rows) do
    if not row.answers and not row.is_replica and not (state.replaced and state.replaced[row.node]) then
      operation.abort(state, "%s", causes.describe(state, { row.node }, "Start %s with %s:restart(), or replace it with c:replace(%s).", row.node, row.node, row.node))
    end
  end
end

-- Remembers which nodes belong to the shards that are being removed. They could not be identified later, because a primary that loses its last slot,
-- and its replicas, become replicas of the node that took that slot.
local function note_retiring(notes, view, keep, leaving)
  notes.retiring = notes.retiring or {}
  for _, row in ipairs(keep) do notes.retiring[row.node] = nil end
  for _, row in ipairs(leaving) do
    notes.retiring[row.node] = true
    for _, each in ipairs(topology.replicas(view, row)) do notes.retiring[each.node] = true end
  end
end

-- Waits for the full synchronization of the nodes of a removed shard that stay in the cluster as replicas of other primaries.
local function await_reused(state, notes, view)
  for _, row in ipairs(view.rows) do
    if notes.retiring[row.node] and row.primary and row.answers then topology.await_sync(state, row.node, row.primary.node) end
  end
  notes.retiring = {}
end

---@param state table
---@param view table
---@param primaries integer
---@param replicas integer
---@return table[] steps
function scale.plan(state, view, primaries, replicas)
  local notes, steps, follows, late = executor.notes(state.cluster), {}, {}, {}
  notes.spares = notes.spares or {}
  if notes.leaving and view.of[notes.leaving] then return { { "remove", notes.leaving, graceful = true } } end
  must_answer(state, view)
  local keep, free = sort_rows(view, notes)
  local sharing = notes.sharing or #keep ~= primaries
  local leaving = choose_leaving(keep, math.max(#keep - primaries, 0))
  note_retiring(notes, view, keep, leaving)
  local function use(row)
    if row.is_new then steps[#steps + 1] = { "add", row.node, together = state.together } end
    return row
  end
  local function new_row(taken)
    local node = replace.new_node(view.rows[1].node, emptiest_zone(view, taken), "scale")
    notes.spares[#notes.spares + 1] = node
    return { node = node, slots = 0, is_new = true, answers = true }
  end

  -- Choose the replicas to take from shards that have too many: first those that came from a removed shard, then unreachable ones, then those
  -- that share a zone with another node of their shard.
  local followers, surplus = {}, {}
  local function dismiss(row, list)
    while #list > replicas do
      local worst, most = nil, -1
      for _, each in ipairs(list) do
        local count = count_zone(list, each.node.zone) + (row.node.zone == each.node.zone and 1 or 0)
        if not each.answers then count = count + #view.rows end
        if notes.retiring[each.node] then count = count + 2 * #view.rows end
        if count >= most then worst, most = each, count end
      end
      surplus[#surplus + 1] = tables.remove(list, worst)
    end
  end
  for _, row in ipairs(keep) do
    followers[row] = topology.replicas(view, row)
    dismiss(row, followers[row])
  end
  for _, row in ipairs(leaving) do
    for _, each in ipairs(topology.replicas(view, row)) do late[#late + 1] = each end
  end
  for _, row in ipairs(leaving) do late[#late + 1] = row end

  while #keep < primaries do
    local row = pick(free, keep)
    if not row then
      row = pick(surplus, keep)
      steps[#steps + 1] = row and { "add", row.node, again = true }
    end
    row = row and use(row) or use(new_row(keep))
    keep[#keep + 1], followers[row] = row, row.is_new and {} or topology.replicas(view, row)
  end
  -- Replicas that still follow an emptied primary leave before it, because a node cannot forget its primary.
  for _, row in ipairs(view.rows) do
    if row.primary and row.primary.slots == 0 and not followers[row.primary] then table.insert(surplus, 1, row) end
  end
  local after = {} -- steps that reuse nodes of the removed shards as replicas; they run after those shards have given away their slots
  for _, row in ipairs(keep) do
    local list = followers[row]
    while #list < replicas do
      local taken = { row, table.unpack(list) }
      local spare = pick(free, taken) or pick(surplus, taken)
      local each = use(spare or pick(late, taken) or new_row(taken))
      local where = (spare or each.is_new) and follows or after
      where[#where + 1] = { "follow", each.node, other = row.node, together = state.together }
      list[#list + 1] = each
    end
  end
  for _, step in ipairs(follows) do steps[#steps + 1] = step end
  if sharing then
    local moves = share_out(view, keep, leaving)
    notes.sharing = #moves > 0 or nil
    for _, step in ipairs(moves) do steps[#steps + 1] = step end
  end
  for _, step in ipairs(after) do steps[#steps + 1] = step end
  for _, list in ipairs { surplus, late, free } do
    for _, row in ipairs(list) do
      -- An unneeded node that c:scale has started is removed only if it has joined the cluster, which a killed earlier operation can have caused.
      if not row.is_new or topology.line_at(view.speaker.text, row.node) then
        use(row)
        steps[#steps + 1] = { "remove", row.node, graceful = true }
      end
    end
  end
  return steps
end

-- Returns the failed nodes that own no slots, such as a primary that a replica has replaced. c:scale starts without them.
local function find_replaced(view)
  local nodes = {}
  for _, row in ipairs(view.rows) do nodes[row.node] = row.slots == 0 and topology.flag_of(view, row) == "fail" end
  return nodes
end

---@param self Cluster
---@param options ScaleOptions
---@return ScaleResult|Operation|nil result
---@return string? error
---@return string? output
function cluster_methods.scale(self, options)
  local nodes = registry.nodes_of(self, "scale")
  check.table(options, "scale", "c:scale { primaries = 6, replicas = 1 }")
  operation.check_options(options, { primaries = "number", replicas = "number", together = "boolean", pace = "any", atomic = "boolean" }, "scale")
  if not options.primaries and not options.replicas then fail "scale expects primaries or replicas, as in c:scale { primaries = 6, replicas = 1 }" end
  local primaries = options.primaries and check.integer(options.primaries, 1, 1000, "scale: primaries")
  local replicas = options.replicas and check.integer(options.replicas, 0, 20, "scale: replicas")
  return executor.run(self, "scale", options, function(state)
    local notes, last_view = executor.notes(self), nil
    state.together = options.together ~= false
    executor.execute(state, function(view)
      last_view, state.replaced = view, state.replaced or find_replaced(view)
      if not primaries or not replicas then
        local shards, others = 0, 0
        for _, row in ipairs(view.rows) do
          if row.slots > 0 then shards = shards + 1 elseif row.primary then others = others + 1 end
        end
        -- After an interruption, emptied primaries would count as replicas.
        primaries, replicas = primaries or shards, replicas or notes.replicas or others // shards
      end
      notes.replicas = replicas
      return scale.plan(state, view, primaries, replicas)
    end)
    notes.replicas = nil
    await_reused(state, notes, last_view)
    local joined, left = 0, 0
    for _, step in ipairs(state.done) do
      if step[1] == "add" then joined = joined + 1 elseif step[1] == "remove" then left = left + 1 end
    end
    return object.strict({ nodes = #nodes, joined = joined, left = left, slots = state.moved.slots, keys = state.moved.keys,
      took = duration.from_ns(core.now() - state.began) }, "the result of scale")
  end)
end

return scale
