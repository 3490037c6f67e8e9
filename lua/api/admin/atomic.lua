-- Atomic slot migration, as the tools perform it. valkey-cli starts it at the source (docs/protocol.md §13.6), and redis-cli at the target (§13.10).
local core = require "core"
local duration, resp, tables = require "base.duration", require "base.resp", require "base.tables"
local credentials, registry = require "hosts.credentials", require "hosts.registry"
local admin, causes, operation = require "admin.cli", require "admin.causes", require "admin.operation"
local format, put, try = string.format, operation.put, admin.try

local atomic = {}
local VALKEY_POLL, REDIS_POLL = 100 * duration.MILLISECOND, duration.SECOND
local FIRST_EDITION_POLL = 20 * duration.MILLISECOND -- of the operations in saved runs of that edition
local REDIS_TIMEOUT = 3600 * duration.SECOND
local FAILURE_TIMEOUT = 60 * duration.SECOND -- a scenario cancels an import that keeps failing for so long, as an operator would
local INQUIRY_TIMEOUT = 5 * duration.SECOND -- for asking the other node why a migration has failed
local UNLISTED = "neither node reports the migration"

---Returns whether the tool has a rule, which it does if any node has it: the tool is as new as the newest node.
---@param state table
---@param rule string
---@return boolean
function atomic.tool_has(state, rule)
  return tables.find(state.members, function(member) return core.has_rule(registry.node_hosts[member.node], rule) end) ~= nil
end

---Returns whether an operation moves slots atomically: by its own option, by that of the cluster, or else as the tool of the release does.
---@param state table
---@param option boolean?
---@return boolean
function atomic.is_chosen(state, option)
  if option ~= nil then return option end
  for _, member in ipairs(state.members) do
    if registry.is_atomic[member.node] ~= nil then return registry.is_atomic[member.node] end
  end
  local function lacks_import(member) return not core.has_rule(registry.node_hosts[member.node], "atomic-slot-import") end
  return not state.is_valkey and atomic.tool_has(state, "tool-migrates-atomically") and not tables.find(state.members, lacks_import)
end

local function poll_interval(state, interval) return core.is_first_edition() and not state.console and FIRST_EDITION_POLL or interval end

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
    core.sleep(poll_interval(state, VALKEY_POLL))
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
  command, err = message:match "has rejected the command '(%S+)' of the source: %-(.*)"
  if command then return resp.describe_error(node.name, err, "the import") end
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
  operation.stop(format("%s and %s have no atomic slot migration in common; remove atomic = true, or use a profile such as \"redis-8.12\"", from.node.name, to.node.name))
end

-- The next two functions migrate one group of slots. If that fails, they return the error that the tool prints, and a function that ends the
-- operation with its cause.

local function migrate_as_valkey(state, from, to, group, is_quiet)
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

-- Polls the target and the source until both have completed the task. Only a timeout cancels it, so it goes on after the tool has given up.
local function await_import(state, from, to, group, is_quiet)
  local start, failing_since = core.now(), nil
  local limit = state.timeout_ms and state.timeout_ms * duration.MILLISECOND or REDIS_TIMEOUT
  while true do
    local tasks = {}
    for i, member in ipairs { to, from } do
      local list, err, is_unreachable = admin.ask(state, member, "CLUSTER MIGRATION STATUS ID " .. group.id)
      if not list then return is_unreachable and "reply error" or err, function() admin.stop(member, err, "CLUSTER MIGRATION STATUS") end end
      tasks[i] = parse_list(list)[1] or { last_error = "" }
    end
    if tasks[1].state == "completed" and tasks[2].state == "completed" then return nil end
    local cancelled = tables.find(tasks, function(task) return task.state == "canceled" end)
    if cancelled then return "atomic slot migration is canceled", function() stop(state, from, to, group, "cancelled", cancelled.last_error) end end
    local is_failing = tasks[1].state == "failed" or tasks[1].state == nil or tasks[1].state == "completed"
    failing_since = failing_since or is_failing and core.now() or nil
    if limit > 0 and core.now() - start >= limit or not state.console and is_failing and core.now() - failing_since >= FAILURE_TIMEOUT then
      admin.ask(state, to, "CLUSTER MIGRATION CANCEL ID " .. group.id)
      return format("timed out after %d ms, task %s cancelled", (state.console and limit or FAILURE_TIMEOUT) // duration.MILLISECOND, group.id),
        function() stop(state, from, to, group, "failed", tasks[1].state == "failed" and tasks[1].last_error or UNLISTED) end
    end
    if not is_quiet then put(state, ".") end
    core.sleep(poll_interval(state, REDIS_POLL))
  end
end

local function migrate_as_redis(state, from, to, group, is_quiet)
  if not is_quiet then put(state, "Moving %d slots from %s to %s\n", #group.places, from.address, to.address) end
  local id, refusal = admin.ask(state, to, "CLUSTER MIGRATION IMPORT " .. ranges_text(group.ranges, "%d %d"))
  if not id then return refusal, function() admin.stop(to, refusal, "CLUSTER MIGRATION IMPORT") end end
  group.id = id
  if not is_quiet then put(state, "Waiting for migration task %s to complete", id) end
  local err, stop_here = await_import(state, from, to, group, is_quiet)
  if not is_quiet then put(state, "\n") end
  return err, stop_here
end

---Returns the time between two polls of the tool, for a migration between these members.
---@param from table
---@param to table
---@return integer ns
function atomic.poll_interval(from, to) return way_of(from, to) == "source" and VALKEY_POLL or REDIS_POLL end

---Migrates the slots of a plan, for one source and target at a time. Before Valkey 9.1.4, the tool in the terminal continues after a failure.
---@param state table
---@param moves integer[]
---@param is_quiet boolean?
---@param after fun(index: integer, has_failed: boolean?)?
---@return integer keys
function atomic.move(state, moves, is_quiet, after)
  local first, keys, stop_at_first = 1, 0, nil
  while moves[first] do
    local from, groups, following = state.members[moves[first + 1]], groups_from(moves, first)
    for _, group in ipairs(groups) do
      local to = state.members[group.to]
      local is_valkey = state.console and state.is_valkey or way_of(from, to) == "source"
      keys = keys + count_keys(state, moves, group)
      operation.involve(state, { source = from.node, target = to.node })
      if state.pace then core.sleep(state.pace) end
      local err, stop_here = (is_valkey and migrate_as_valkey or migrate_as_redis)(state, from, to, group, is_quiet)
      local prefix = is_valkey and "Atomic slot migration failed" or (is_quiet and "*** " or "") .. "clusterManagerAtomicMoveSlots"
      if err then operation.problem(state, "%s: %s", prefix, err) end
      if stop_here and not (state.console and state.console.ignores_failure) then stop_here() end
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
