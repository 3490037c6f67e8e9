-- Atomic slot migration. Valkey starts it at the source (docs/protocol.md §13.6), Redis at the target (§13.4).
local core = require "core"
local duration, resp, tables = require "base.duration", require "base.resp", require "base.tables"
local credentials, registry = require "hosts.credentials", require "hosts.registry"
local admin, causes, operation = require "admin.cli", require "admin.causes", require "admin.operation"
local format, put, try = string.format, operation.put, admin.try

local atomic = {}
local POLL_INTERVAL = 20000000 -- 20 ms
local CLI_POLL_INTERVAL = 100000000 -- 100 ms, as in valkey-cli
local INQUIRY_TIMEOUT = 5 * duration.SECOND -- for asking the other node why a migration has failed
local UNLISTED = "neither node reports the migration"
local RETRIES_MAX = 10 -- before a migration is cancelled; a Redis target retries once per second

-- Groups the planned slot moves of one source node by target node. A group has the indices of its moves in the plan, and its slot ranges.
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

-- Converts a reply that lists atomic slot migrations, newest first, to a table of fields for each.
local function parse_list(list)
  for i, flat in ipairs(list) do
    local each = {}
    for k = 1, #flat, 2 do each[flat[k]] = flat[k + 1] end
    list[i] = each
  end
  return list
end
local function migrations(state, member, line) return parse_list(try(state, member, line or "CLUSTER GETSLOTMIGRATIONS")) end
local function with_name(list, name) return tables.find(list, function(each) return each.name == name end) end

-- The final states of an atomic migration in Valkey. wait_for polls both source and target for them, because a source that has lost its last slot becomes a replica of
-- the target and clears its list of migrations.
local over = { success = true, failed = true, cancelled = true }
local function wait_for(state, from, to, name, progress)
  while true do
    local found = with_name(migrations(state, from), name) or with_name(migrations(state, to), name)
    if not found then return "failed", UNLISTED end
    if over[found.state] then return found.state, found.message end
    if progress then put(state, progress) end
    core.sleep(state.console and CLI_POLL_INTERVAL or POLL_INTERVAL)
  end
end

local function ranges_text(ranges, format_of)
  return table.concat(tables.map(ranges, function(range) return format(format_of, range[1], range[2]) end), " ")
end

-- Returns the error reply behind the `message` in which `node` reports a failed migration with `peer`, or nil if the cause is no error reply.
local function find_reply(node, peer, message)
  local refusal = message:match "^Failed to AUTH to target node: %-(.*)"
  if refusal then return causes.of_password(peer, refusal, node) end
  refusal = message:match "^Received error during handshake to target: %-([^\r\n]*)"
  if refusal then return resp.describe_error(peer.name, refusal, "CLUSTER SYNCSLOTS" .. credentials.replication_advice(node, peer)) end
  local command, err = message:match "rror reply to ([%u ]+) from %l* ?source: %-(.*)"
  if command then return resp.describe_error(peer.name, err, command) end
  if message:find "^Ran out of memory" then return resp.describe_error(node.name, "OOM", "the import") end
  return message:find "^Failed to process command" and causes.of_import(node) or nil
end

-- Returns the node and the message that explain a failed migration. `message` is that of the node that has started it. If that has only lost its
-- connection, the other node may know why, or may not reply, which ends the operation.
local function find_report(state, starter, other, group, message)
  if not (message:find "^Connection lost" or message:find "cannot read from the source" or message:find "closed by the source") then
    return starter, other, message
  end
  local command = group.name and "CLUSTER GETSLOTMIGRATIONS" or "CLUSTER MIGRATION STATUS"
  local list, err = admin.ask(state, other, group.name and command or command .. " ID " .. group.id, INQUIRY_TIMEOUT)
  if not list then admin.stop(other, err, command) end
  local entry = tables.find(parse_list(list), function(each) return each.name == group.name end)
  local report = entry and (entry.message or entry.last_error) or ""
  if report == "" or report:find "^Connection lost" or report:find "are disconnected" then return starter, other, message end
  return other, starter, report
end

-- Ends the operation because the migration of a group of slots has failed or was cancelled.
local function stop(state, from, to, group, how, message)
  local text = format("the migration of slots %s from %s to %s has %s", ranges_text(group.ranges, "%d-%d"), from.node, to.node,
    how == "failed" and "failed" or "been cancelled")
  if message == UNLISTED then operation.stop(message) end
  if message == "" then operation.stop(text) end
  local reporter, peer, report = find_report(state, group.name and from or to, group.name and to or from, group, message)
  report = report:gsub(" %(state: .*", ""):gsub("%. Check CLUSTER .*", "") -- Redis appends the states of the task, and Valkey advice
  operation.stop(find_reply(reporter.node, peer.node, report) or format("%s reports \"%s\"; %s", reporter.node, report, text))
end

local function count_keys(state, moves, group)
  local from, to, all = registry.node_hosts[state.members[moves[group.places[1] + 1]].node], registry.node_hosts[state.members[group.to].node], 0
  group.keys = {}
  for k, i in ipairs(group.places) do
    group.keys[k] = select(7, core.slot_cost(from, to, moves[i], 1))
    all = all + group.keys[k]
  end
  return all
end

local function way_of(from, to)
  local way = core.atomic_way(registry.node_hosts[from.node], registry.node_hosts[to.node])
  if way then return way end
  operation.stop(format("%s and %s have no atomic slot migration in common; remove atomic = true, or use a profile such as \"redis-8.6\"", from.node.name, to.node.name))
end

-- Valkey: the source starts all of its migrations at once.
local function begin_at_source(state, from, groups)
  local words = { "CLUSTER MIGRATESLOTS" }
  for _, group in ipairs(groups) do
    words[#words + 1] = format("SLOTSRANGE %s NODE %s", ranges_text(group.ranges, "%d %d"), state.members[group.to].id)
  end
  try(state, from, table.concat(words, " "))
  local begun = migrations(state, from)
  for g, group in ipairs(groups) do group.name = begun[g].name end
end

-- Returns the status of a Redis migration task. In Redis, the targets import their slots one after another, and retry on their own.
local function task_at(state, member, id)
  return migrations(state, member, "CLUSTER MIGRATION STATUS ID " .. id)[1] or { state = "canceled", last_error = "the node no longer reports the task" }
end
local function fetch(state, from, to, group)
  way_of(from, to)
  local id = try(state, to, "CLUSTER MIGRATION IMPORT " .. ranges_text(group.ranges, "%d %d"))
  local task = task_at(state, to, id)
  group.id = id
  while task.state ~= "completed" and task.state ~= "canceled" do
    if task.retries >= RETRIES_MAX then
      try(state, to, "CLUSTER MIGRATION CANCEL ID " .. id)
      return "failed", task.last_error
    end
    core.sleep(POLL_INTERVAL)
    task = task_at(state, to, id)
  end
  if task.state == "canceled" then return "cancelled", task.last_error end
  while task_at(state, from, id).state == "stream-eof" do core.sleep(POLL_INTERVAL) end -- in the state stream-eof, the source accepts no other migration
  return "success"
end

-- Atomically migrates the slots that one source node gives away in the plan `moves`, from index `first` on. Returns the number of keys, and
-- the index at which the plan continues with another source.
local function move_from(state, moves, first, after)
  local groups, next_one = groups_from(moves, first)
  local from, keys = state.members[moves[first + 1]], 0
  for _, group in ipairs(groups) do keys = keys + count_keys(state, moves, group) end
  local at_source = way_of(from, state.members[groups[1].to]) == "source"
  if at_source then begin_at_source(state, from, groups) end
  for _, group in ipairs(groups) do
    local to, slots = state.members[group.to], ranges_text(group.ranges, "%d-%d")
    local how, why
    operation.involve(state, { source = from.node, target = to.node })
    put(state, "Migrating slots %s from %s to %s: ", slots, from.address, to.address)
    if at_source then how, why = wait_for(state, from, to, group.name) else how, why = fetch(state, from, to, group) end
    put(state, "%s\n", how)
    if how ~= "success" then
      put(state, "%s\n", why)
      stop(state, from, to, group, how, why)
    end
    for k, i in ipairs(group.places) do
      operation.record_move(state, moves[i], from, to, group.keys[k])
      if after then after(i) end
    end
  end
  return keys, next_one
end

---@param state table
---@param moves integer[]
---@param after fun(index: integer)?
---@return integer keys
function atomic.move(state, moves, after)
  local i, all = 1, 0
  while moves[i] do
    local keys, following = move_from(state, moves, i, after)
    i, all = following, all + keys
  end
  return all
end

-- Migrates one group of slots. If that fails, returns the error that valkey-cli prints, and a function that ends the operation with its cause.
local function migrate_as_cli(state, from, to, group, is_quiet)
  if not is_quiet then
    put(state, "Moving slot range %s from %s to %s via atomic slot migration", ranges_text(group.ranges, "%d-%d"), from.address, to.address)
  end
  local _, err = admin.ask(state, from, format("CLUSTER MIGRATESLOTS SLOTSRANGE %s NODE %s", ranges_text(group.ranges, "%d %d"), to.id))
  if err then return err, function() admin.stop(from, err, "CLUSTER MIGRATESLOTS") end end
  local newest = migrations(state, from)[1]
  group.name = newest and newest.name or ""
  local result, message = wait_for(state, from, to, group.name, not is_quiet and ".")
  if result == "success" then return nil end
  return result == "cancelled" and "Slot migration was cancelled" or message, function() stop(state, from, to, group, result, message) end
end

---Migrates as valkey-cli does: one source and target at a time, and it continues after a failure.
---@param state table
---@param moves integer[]
---@param is_quiet boolean?
---@param after fun(index: integer, has_failed: boolean?)?
---@return integer keys
function atomic.move_as_cli(state, moves, is_quiet, after)
  local first, keys, stop_at_first = 1, 0, nil
  while moves[first] do
    local from, groups, following = state.members[moves[first + 1]], groups_from(moves, first)
    for _, group in ipairs(groups) do
      local to = state.members[group.to]
      keys = keys + count_keys(state, moves, group)
      operation.involve(state, { source = from.node, target = to.node })
      local err, stop_here = migrate_as_cli(state, from, to, group, is_quiet)
      if err then operation.problem(state, "Atomic slot migration failed: %s", err) end
      stop_at_first = stop_at_first or stop_here
      for k, i in ipairs(group.places) do
        if not err then operation.record_move(state, moves[i], from, to, group.keys[k]) end
        if after then after(i, err and true) end
      end
    end
    first = following
  end
  if stop_at_first then stop_at_first() end
  return keys
end

return atomic
