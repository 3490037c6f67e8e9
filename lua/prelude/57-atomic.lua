-- Slots go to other nodes by atomic slot migration: reshard, rebalance and move_slot with atomic = true. Valkey's way begins at
-- the source (protocol.md §13.6), that of Redis at the target (§13.4).
;(function() -- names of its own: Lua allows 200 in the whole prelude
local put, try = manager.put, manager.try
local LOOKS_EACH = 20000000 -- 20 ms: how often the operator asks what has become of it
local TRIES = 10 -- of a target of Redis, one a second: then the operator gives up

-- The moves of one source that follow each other, by target: for each, its places in the plan and its ranges of slots.
local function groups_from(moves, first)
  local source, groups, by_target, i = moves[first + 1], {}, {}, first
  while moves[i] and moves[i + 1] == source do
    local slot, to = moves[i], moves[i + 2]
    local group = by_target[to]
    if not group then
      group = { to = to, places = {}, ranges = {} }
      by_target[to], groups[#groups + 1] = group, group
    end
    local last = group.ranges[#group.ranges]
    if last and last[2] + 1 == slot then last[2] = slot else group.ranges[#group.ranges + 1] = { slot, slot } end
    group.places[#group.places + 1] = i
    i = i + 3
  end
  return groups, i
end

-- A list of migrations, each by the names of its fields; the newest first.
local function migrations(state, own, line)
  local list = try(state, own, line or "CLUSTER GETSLOTMIGRATIONS")
  for i, fields in ipairs(list) do
    local each = {}
    for k = 1, #fields, 2 do each[fields[k]] = fields[k + 1] end
    list[i] = each
  end
  return list
end
local function named(list, name)
  for _, each in ipairs(list) do
    if each.name == name then return each end
  end
end

-- Its last state. A source that has lost its last slot follows the target, and forgets its list: then the target knows.
local over = { success = true, failed = true, cancelled = true }
local function wait_for(state, from, to, name)
  while true do
    local found = named(migrations(state, from), name) or named(migrations(state, to), name)
    if not found then return "failed", "nobody knows of this migration any more" end
    if over[found.state] then return found.state, found.message end
    core.sleep(LOOKS_EACH)
  end
end

local function ranges_text(ranges, format_of)
  local words = {}
  for i, range in ipairs(ranges) do words[i] = format(format_of, range[1], range[2]) end
  return concat(words, " ")
end

local function count_keys(state, moves, group)
  local from, to, all = host_numbers[state.members[moves[group.places[1] + 1]].node], host_numbers[state.members[group.to].node], 0
  group.keys = {}
  for k, i in ipairs(group.places) do
    group.keys[k] = core.slot_cost(from, to, moves[i], 1)
    all = all + group.keys[k]
  end
  return all
end

local function way_of(from, to)
  local way = core.atomic_way(host_numbers[from.node], host_numbers[to.node])
  if way then return way end
  manager.stop(format("%s and %s have no atomic slot migration in common: leave out atomic = true, or choose a profile that has it, such as " ..
    "profile \"redis-8.6\"", from.node.name, to.node.name))
end

-- Valkey: the source begins all of its migrations at once.
local function begin_at_source(state, from, groups)
  local words = { "CLUSTER MIGRATESLOTS" }
  for _, group in ipairs(groups) do
    words[#words + 1] = format("SLOTSRANGE %s NODE %s", ranges_text(group.ranges, "%d %d"), state.members[group.to].id)
  end
  try(state, from, concat(words, " "))
  local begun = migrations(state, from)
  for g, group in ipairs(groups) do group.name = begun[g].name end
end

-- Redis: one target after the other fetches its slots. It tries again by itself.
local function task_at(state, own, id)
  return migrations(state, own, "CLUSTER MIGRATION STATUS ID " .. id)[1] or { state = "canceled", last_error = "the node has forgotten the task" }
end
local function fetch(state, from, to, group)
  way_of(from, to)
  local id = try(state, to, "CLUSTER MIGRATION IMPORT " .. ranges_text(group.ranges, "%d %d"))
  local task = task_at(state, to, id)
  while task.state ~= "completed" and task.state ~= "canceled" do
    if task.retries >= TRIES then
      try(state, to, "CLUSTER MIGRATION CANCEL ID " .. id)
      return "failed", task.last_error
    end
    core.sleep(LOOKS_EACH)
    task = task_at(state, to, id)
  end
  if task.state == "canceled" then return "cancelled", task.last_error end
  while task_at(state, from, id).state == "stream-eof" do core.sleep(LOOKS_EACH) end -- it takes no other task before it has heard of the end
  return "success"
end

-- All moves from one source. Returns how many keys went, and where the next source begins.
local function move_from(state, moves, first, after)
  local groups, next_one = groups_from(moves, first)
  local from, keys = state.members[moves[first + 1]], 0
  for _, group in ipairs(groups) do keys = keys + count_keys(state, moves, group) end
  local at_source = way_of(from, state.members[groups[1].to]) == "source"
  if at_source then begin_at_source(state, from, groups) end
  for _, group in ipairs(groups) do
    local to, slots, how, why = state.members[group.to], ranges_text(group.ranges, "%d-%d")
    put(state, "Migrating slots %s from %s to %s: ", slots, from.address, to.address)
    if at_source then how, why = wait_for(state, from, to, group.name) else how, why = fetch(state, from, to, group) end
    put(state, "%s\n", how)
    if how ~= "success" then
      put(state, "%s\n", why)
      manager.stop(format("the migration of slots %s from %s to %s has %s: %s%s", slots, from.node.name, to.node.name,
        how == "failed" and "failed" or "been cancelled", why, at_source and credentials.replication_advice(from.node, to.node) or ""))
    end
    for k, i in ipairs(group.places) do
      manager.tell_moved(state, moves[i], from, to, group.keys[k])
      if after then after(i) end
    end
  end
  return keys, next_one
end

-- Carries out a plan; returns how many keys went.
function manager.move_atomically(state, moves, after)
  local i, keys, all = 1, 0, 0
  while moves[i] do
    keys, i = move_from(state, moves, i, after)
    all = all + keys
  end
  return all
end
end)()
