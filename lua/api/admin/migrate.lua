-- Moves one slot with its keys, as redis-cli does (docs/protocol.md §9.9).
local core = require "core"
local errors, resp, tables = require "base.errors", require "base.resp", require "base.tables"
local credentials, databases = require "hosts.credentials", require "hosts.databases"
local registry = require "hosts.registry"
local admin, operation = require "admin.cli", require "admin.operation"
local format, put, ask, try = string.format, operation.put, admin.ask, admin.try

local migration = {}

---Calls `visit` in each database of a node, and returns the sum of the results.
---@param state table
---@param member table
---@param visit fun(database: integer): integer
---@return integer
function migration.sum_databases(state, member, visit)
  return databases.sum(member.node, function(line) try(state, member, line) end, visit)
end

-- Sends a command after the delay that the option `pace` sets. An error ends the operation; a reshard or rebalance that was typed in the
-- terminal prints it with the format string `state.move_error`.
local function paced(state, member, line)
  if state.pace then core.sleep(state.pace) end
  if not state.move_error then return try(state, member, line) end
  local reply, err = ask(state, member, line)
  if reply then return reply end
  operation.put_error(state, state.move_error, err)
  admin.stop(member, err, errors.shortened(line, 60))
end

local function migrate(state, from, to, names, database, replace)
  if state.pace then core.sleep(state.pace) end
  return ask(state, from, credentials.migrate_line(to.node, names, state.login, replace, database, state.timeout_ms))
end

-- Handles a BUSYKEY error of MIGRATE (a key exists at the target). Without the option `replace`, it aborts the operation if the two values of a key differ.
local function must_replace(state, from, to, names, database, how)
  put(state, "\n*** Target key exists\n")
  if not how.replace then
    put(state, "*** Checking key values on both nodes...\n")
    local line, differ = "DEBUG DIGEST-VALUE " .. table.concat(names, " "), {}
    if database > 0 then try(state, to, "SELECT " .. database) end
    local here, there = try(state, from, line), try(state, to, line)
    if database > 0 then try(state, to, "SELECT 0") end
    for i, value in ipairs(here) do
      if value ~= there[i] and value:find "[^0]" and there[i]:find "[^0]" then differ[#differ + 1] = names[i] end
    end
    if #differ > 0 then
      operation.abort(state, "*** Found %d key(s) in both source node and target node having different values.\n    Source node: %s\n" ..
        "    Target node: %s\n    Keys(s):\n    - %s\nPlease fix the above key(s) manually and try again or relaunch the command \n" ..
        "with --cluster-replace option to force key overriding.%s", #differ, from.address, to.address, table.concat(differ, "\n    - "),
        state.console and not how.quiet and "\n" or "")
    end
  end
  put(state, "*** Replacing target keys...\n")
end

local function is_served(state, member, slot)
  return tables.find(try(state, member, "CLUSTER SLOTS"), function(range) return slot >= range[1] and slot <= range[2] end)
end

-- Retries a failed MIGRATE in the cases in which redis-cli does: after BUSYKEY, or if the slot is not served.
local function migrate_again(state, from, to, slot, names, database, how, err)
  local busy = err:find("BUSYKEY", 1, true) ~= nil
  if busy then
    must_replace(state, from, to, names, database, how)
  elseif not is_served(state, from, slot) then
    if how.fix then
      put(state, "*** Slot was not served, setting owner to node %s.\n", to.address)
      paced(state, from, format("CLUSTER SETSLOT %d NODE %s", slot, to.id))
    end
  else
    return nil, err
  end
  return migrate(state, from, to, names, database, busy)
end

-- Returns the time of a command without work, in ns. The shortest of three counts, because the node may be busy.
local function round_trip(state, member)
  for _ = 1, member.round_trip and 0 or 3 do
    local start = core.now()
    try(state, member, "PING")
    member.round_trip = math.min(member.round_trip or math.maxinteger, core.now() - start)
  end
  return member.round_trip
end

-- In a scale model, few MIGRATEs move the placeholders of a slot. So that the slot stays open as long as a real one,
-- the tool waits after each. Returns the keys per MIGRATE, and the time in ns that each key must take in all.
local function scaled_batches(state, from, to, slot, pipeline)
  local source, target = registry.node_hosts[from.node], registry.node_hosts[to.node]
  local real, migrates, _, leaving, arriving, _, stored = core.slot_cost(source, target, slot, pipeline)
  if real == stored then return pipeline end
  local per_batch = 2 * (round_trip(state, from) + (state.pace or 0) + core.way(source, target))
  return math.max(pipeline * stored // real, 1), (migrates * per_batch + leaving + arriving) // stored
end

-- Ends the operation after a failed MIGRATE. If the source only relays an error of the target, the target's reply is the cause.
local function stop_migration(state, from, to, err)
  local advice = state.login and "" or credentials.migrate_advice(to.node)
  local relayed = err:match "^ERR Target instance replied with error: (.*)"
  if relayed then admin.stop(to, relayed, "MIGRATE" .. advice) end
  admin.stop(from, err, "MIGRATE" .. advice)
end

-- Moves the keys of the selected database in batches and prints a dot for each. Returns their number.
local function move_keys(state, from, to, slot, database, how)
  local batch, per_key = how.pipeline or 10, nil
  if registry.has_placeholders and database == 0 then batch, per_key = scaled_batches(state, from, to, slot, batch) end
  local keys, line, start = 0, format("CLUSTER GETKEYSINSLOT %d %d", slot, batch), core.now()
  while true do
    local names = paced(state, from, line)
    if #names == 0 then return keys end
    if not core.are_plain(names) then names = tables.map(names, resp.quoted) end
    local reply, err = migrate(state, from, to, names, database)
    if not reply then reply, err = migrate_again(state, from, to, slot, names, database, how, err) end
    if not reply then
      put(state, "\n")
      admin.print_error(state, from, err)
      if state.console and not how.quiet then put(state, "\n") end
      if state.move_error then operation.put_error(state, state.move_error, err) end
      stop_migration(state, from, to, err)
    end
    keys = keys + #names
    if not how.quiet then put(state, ("."):rep(#names)) end
    if per_key then core.sleep(math.max(start + keys * per_key - core.now(), 0)) end
  end
end

-- Sends SETSLOT NODE to the source of a migration. A source that loses its last slot becomes a replica and loses its own replicas, which can
-- make the command fail. Like valkey-cli, this function ignores those errors, because the source learns the new owner from the target anyway.
local function assign_at_source(state, from, line)
  if state.pace then core.sleep(state.pace) end
  local reply, err = ask(state, from, line)
  if reply or err:find("Please use SETSLOT only with masters", 1, true) or err:find("^UNBLOCKED") or err:find("^NOREPLICAS") then return end
  admin.print_error(state, from, err)
  admin.stop(from, err, "CLUSTER SETSLOT")
end

---Migrates one slot. The fields of `how` are quiet (no output), cold (move only the keys), pipeline, replace and fix.
---@param state table
---@param from table
---@param to table
---@param slot integer
---@param how table
---@return integer keys
function migration.move(state, from, to, slot, how)
  local digits = format("%d", slot)
  local setslot = "CLUSTER SETSLOT " .. digits
  operation.involve(state, { source = from.node, target = to.node })
  if not how.quiet then
    put(state, "Moving slot " .. digits .. " from " .. from.address .. " to " .. to.address .. (state.is_valkey and "" or ": "))
  end
  if not how.cold then
    paced(state, to, setslot .. " IMPORTING " .. from.id)
    paced(state, from, setslot .. " MIGRATING " .. to.id)
  end
  local keys = migration.sum_databases(state, from, function(database) return move_keys(state, from, to, slot, database, how) end)
  if not how.quiet then put(state, "\n") end
  if not how.cold then
    local line, members = setslot .. " NODE " .. to.id, state.members
    paced(state, to, line)
    if state.on_handover then state.on_handover(to.node) end
    assign_at_source(state, from, line)
    for i = 1, #members do
      local member = members[i]
      if not member.is_replica and member ~= to and member ~= from then paced(state, member, line) end
    end
  end
  operation.record_move(state, slot, from, to, keys)
  return keys
end

return migration
