-- c:fix(): repairs open and uncovered slots as redis-cli --cluster fix does (docs/protocol.md §9.14). The method answers yes to its prompts.
local core = require "core"
local duration, object, tables = require "base.duration", require "base.object", require "base.tables"
local registry = require "hosts.registry"
local admin, migration, operation = require "admin.cli", require "admin.migrate", require "admin.operation"
local session, topology = require "admin.session", require "admin.topology"
local format, put, ask, try = string.format, operation.put, admin.ask, admin.try
local cluster_methods = operation.methods

local fix = {}
local SETTLE_TIMEOUT = 10 * duration.SECOND
local function how(state, more)
  more.pipeline, more.fix, more.replace = state.pipeline or 10, true, state.replace
  return more
end

local function keys_at(state, member, slot)
  return migration.sum_databases(state, member, function() return try(state, member, format("CLUSTER COUNTKEYSINSLOT %d", slot)) end)
end

local function lists_keys(state, member, slot, count)
  return migration.sum_databases(state, member, function() return #try(state, member, format("CLUSTER GETKEYSINSLOT %d %d", slot, count)) end) > 0
end

local function close(state, member, slot) try(state, member, format("CLUSTER SETSLOT %d STABLE", slot)) end
local function has(member, slot) return tables.find(member.ranges, function(range) return slot >= range[1] and slot <= range[2] end) end
local function mark_of(marks, slot) return tables.find(marks, function(mark) return mark.slot == slot end) end
local function address_list(list) return table.concat(tables.map(list, function(member) return member.address end), ",") end

local function refuse_unreachable(state, what)
  if state.unreachable == 0 or state.with_unreachable then return end
  local text = format("*** Fixing %s with %d unreachable masters is dangerous: redis-cli will assume that slots about masters that are not " ..
    "reachable are not covered, and will try to reassign them to the reachable nodes. This can cause data loss and is rarely what you want " ..
    "to do. If you really want to proceed use the --cluster-fix-with-unreachable-masters option.", what, state.unreachable)
  operation.section(state, "error")
  put(state, "%s\n", state.console and state.console.worded(text) or text)
  error({ failure = text, exits = true }, 0)
end

-- DELSLOTS fails if the slot is unassigned on that node, which is harmless.
local function drop(state, member, slot)
  local done = ask(state, member, format("CLUSTER DELSLOTS %d", slot))
  if not done then try(state, member, "CLUSTER SLOTS") end
end

-- Makes `member` the owner of the slot, and bumps its config epoch so that the other nodes accept the claim.
local function give(state, member, slot, closes)
  try(state, member, "MULTI")
  try(state, member, format("CLUSTER DELSLOTS %d", slot))
  try(state, member, format("CLUSTER ADDSLOTS %d", slot))
  if closes then close(state, member, slot) end
  try(state, member, "CLUSTER BUMPEPOCH")
  try(state, member, "EXEC")
  member.ranges[#member.ranges + 1] = { slot, slot }
end

local function with_most_keys(state, list, slot)
  local best, most = nil, 0
  for _, member in ipairs(list) do
    local keys = keys_at(state, member, slot)
    if not best or keys > most then best, most = member, keys end
  end
  return best
end

-- Returns the primaries that own the slot or hold keys in it.
local function find_owners(state, slot)
  local owners = {}
  for _, member in ipairs(admin.primaries(state)) do
    if has(member, slot) then
      owners[#owners + 1] = member
    elseif keys_at(state, member, slot) > 0 then
      put(state, "*** Found keys about slot %d in non-owner node %s!\n", slot, member.address)
      owners[#owners + 1] = member
    end
  end
  return owners
end

-- Returns the primaries that are migrating the slot, and those that are importing it. A non-owner with keys in the slot counts as importing.
local function find_marks(state, slot, owner)
  local migrating, importing = {}, {}
  for _, member in ipairs(admin.primaries(state)) do
    if mark_of(member.migrating, slot) then
      migrating[#migrating + 1] = member
    elseif mark_of(member.importing, slot) then
      importing[#importing + 1] = member
    elseif member ~= owner and keys_at(state, member, slot) > 0 then
      put(state, "*** Found keys about slot %d in node %s!\n", slot, member.address)
      importing[#importing + 1] = member
    end
  end
  if #migrating > 0 then put(state, "Set as migrating in: %s\n", address_list(migrating)) end
  if #importing > 0 then put(state, "Set as importing in: %s\n", address_list(importing)) end
  return migrating, importing
end

-- Makes the primary with the most keys the only owner of the slot. The other owners then import it.
local function settle_owner(state, slot, owners, migrating, importing)
  put(state, ">>> No single clear owner for the slot, selecting an owner by # of keys...\n")
  local owner = with_most_keys(state, admin.primaries(state), slot)
  if not owner then operation.abort(state, "[ERR] Can't select a slot owner. Impossible to fix.") end
  put(state, "*** Configuring %s as the slot owner\n", owner.address)
  close(state, owner, slot)
  give(state, owner, slot)
  tables.remove(migrating, owner)
  tables.remove(importing, owner)
  for _, member in ipairs(#owners > 1 and owners or {}) do
    if member ~= owner then
      drop(state, member, slot)
      try(state, member, format("CLUSTER SETSLOT %d NODE %s", slot, owner.id))
      try(state, member, format("CLUSTER SETSLOT %d IMPORTING %s", slot, owner.id))
      tables.remove(importing, member)
      tables.remove(migrating, member)
      importing[#importing + 1] = member
    end
  end
  return owner
end

-- Case 2 of redis-cli --cluster fix: nodes import the slot, but none migrates it. Their keys move to the owner.
local function collect(state, slot, owner, importing)
  put(state, ">>> Case 2: Moving all the %d slot keys to its owner %s\n", slot, owner.address)
  for _, member in ipairs(importing) do
    if member ~= owner then
      migration.move(state, member, owner, slot, how(state, { cold = true }))
      put(state, ">>> Setting %d as STABLE in %s\n", slot, member.address)
      close(state, member, slot)
    end
  end
  for _, member in ipairs(admin.primaries(state)) do
    if member ~= owner then try(state, member, format("CLUSTER SETSLOT %d NODE %s", slot, owner.id)) end
  end
end

-- Case 3 of --cluster fix: `source` has the slot MIGRATING, and several nodes have it IMPORTING but hold no keys. If `source` migrates to one of them, that one gets the slot.
local function choose_target(state, slot, source, importing)
  local target
  for _, member in ipairs(importing) do
    if keys_at(state, member, slot) > 0 then return false end
    if member.id == mark_of(source.migrating, slot).id then target = member end
  end
  if target then
    put(state, ">>> Case 3: Moving slot %d from %s to %s and closing it on all the other importing nodes.\n", slot, source.address,
      target.address)
    migration.move(state, source, target, slot, how(state, {}))
  else
    put(state, ">>> Case 3: Closing slot %d on both migrating and importing nodes.\n", slot)
    close(state, source, slot)
  end
  for _, member in ipairs(importing) do
    if member ~= target then close(state, member, slot) end
  end
  return true
end

-- Case 4 of --cluster fix: a node migrates the slot, but none imports it. If that node is the owner or has no keys, the slot becomes STABLE.
local function close_source(state, slot, source, owner)
  if source ~= owner and lists_keys(state, source, slot, 10) then return false end
  put(state, ">>> Case 4: Closing slot %d on %s\n", slot, source.address)
  close(state, source, slot)
  return true
end

-- Returns the source of an interrupted migration: it still owns the slot, and migrates it to the only importing node. Otherwise returns nil.
---@param slot integer
---@param migrating table[]
---@param importing table[]
---@return table? source
local function interrupted_source(slot, migrating, importing)
  if #migrating ~= 1 or #importing ~= 1 then return nil end
  local source, target = migrating[1], importing[1]
  if has(source, slot) and not has(target, slot) and mark_of(source.migrating, slot).id == target.id then return source end
end

local function fix_open(state, slot)
  refuse_unreachable(state, "open slots")
  operation.begin(state)
  put(state, ">>> Fixing open slot %d\n", slot)
  local owners = find_owners(state, slot)
  local owner = #owners == 1 and owners[1] or nil
  local migrating, importing = find_marks(state, slot, owner)
  local listed = { address_list(migrating), address_list(importing) }
  if state.rolls_forward then owner = owner or interrupted_source(slot, migrating, importing) end
  owner = owner or settle_owner(state, slot, owners, migrating, importing)
  local source = migrating[1]
  if #migrating == 1 and #importing == 1 then
    put(state, ">>> Case 1: Moving slot %d from %s to %s\n", slot, source.address, importing[1].address)
    migration.move(state, source, importing[1], slot, how(state, {}))
  elseif #migrating == 0 and #importing > 0 then
    collect(state, slot, owner, importing)
  elseif not (#migrating == 1 and #importing > 1 and choose_target(state, slot, source, importing)) and
      not (#migrating == 1 and #importing == 0 and close_source(state, slot, source, owner)) then
    operation.abort(state, "[ERR] Sorry, redis-cli can't fix this slot yet (work in progress). Slot is set as migrating in %s, as importing in " ..
      "%s, owner is %s", listed[1], listed[2], owner.address)
  end
  state.fixed.open = state.fixed.open + 1
end

-- Assigns an uncovered slot in which several nodes hold keys to the node with the most, and moves the other keys there.
local function gather_at(state, slot, holders)
  local target = with_most_keys(state, holders, slot)
  put(state, ">>> Covering slot %d moving keys to %s\n", slot, target.address)
  give(state, target, slot, true)
  for _, member in ipairs(holders) do
    if member ~= target then
      try(state, member, format("CLUSTER SETSLOT %d NODE %s", slot, target.id))
      try(state, member, format("CLUSTER SETSLOT %d IMPORTING %s", slot, target.id))
      migration.move(state, member, target, slot, how(state, { cold = true }))
      close(state, member, slot)
    end
  end
end

local function cover(state, slot, member)
  put(state, ">>> Covering slot %d with %s\n", slot, member.address)
  give(state, member, slot)
end

local kinds = {
  { "The following uncovered slots have no keys across the cluster:", "Fix these slots by covering with a random node?",
    function(state, slot, _, turn)
      local primaries = admin.primaries(state)
      if #primaries == 0 then operation.abort(state, "[ERR] Can't select a slot owner. Impossible to fix.") end
      cover(state, slot, primaries[(turn - 1) % #primaries + 1])
    end },
  { "The following uncovered slots have keys in just one node:", "Fix these slots by covering with those nodes?",
    function(state, slot, holders) cover(state, slot, holders[1]) end },
  { "The following uncovered slots have keys in multiple nodes:", "Fix these slots by moving keys into a single node?", gather_at },
}

local function holders_of(state, slot)
  return tables.filter(admin.primaries(state), function(member) return lists_keys(state, member, slot, 1) end)
end

local function confirm(state, question)
  if state.console then return state.console.confirm(question) end
  put(state, "%s (type 'yes' to accept): yes\n", question)
  return true
end

local function fix_holes(state, owner)
  refuse_unreachable(state, "slots coverage")
  put(state, ">>> Fixing slots coverage...\n")
  local groups, holders = { {}, {}, {} }, {}
  for slot = 0, 16383 do
    if not owner[slot] then
      holders[slot] = holders_of(state, slot)
      local group = groups[#holders[slot] > 1 and 3 or #holders[slot] + 1]
      group[#group + 1] = slot
    end
  end
  for i, group in ipairs(groups) do
    if #group > 0 then
      local text, question, repair = table.unpack(kinds[i])
      put(state, "%s\n%s\n", text, admin.ranges_text(tables.ranges(group)))
      if confirm(state, question) then
        operation.begin(state)
        for turn, slot in ipairs(group) do repair(state, slot, holders[slot], turn) end
        state.fixed.uncovered = state.fixed.uncovered + #group
      else
        state.is_declined = true
      end
    end
  end
end

---Runs --cluster check on the connected nodes, and repairs open and uncovered slots. `state.fixed` counts the repaired slots.
---@param state table
---@param quiet boolean?
---@return boolean was_healthy
function fix.check(state, quiet)
  state.fixed = { open = 0, uncovered = 0 }
  return (admin.check(state, quiet, { open_slot = fix_open, holes = fix_holes }))
end

-- Whether all reachable nodes report the same slot owners; they do not while a change is still propagating.
local function agree(view)
  local first
  for _, row in ipairs(view.rows) do
    local signature = row.answers and core.signature(row.text)
    first = first or signature
    if signature and signature ~= first then return false end
  end
  return true
end

-- Whether all slots are covered and none is open.
local function is_whole(view)
  local owned, open = 0, 0
  for _, row in ipairs(view.rows) do owned, open = owned + row.slots, open + #row.migrating + #row.importing end
  return owned == 16384 and open == 0
end

---Finishes the slot migrations of an operation that was killed. Unlike redis-cli, it moves the keys before it changes the owner
---(docs/reference/known-defects.md#fix-deletes-keys).
---@param state table
function fix.repair(state)
  local view = topology.inspect(state)
  local function is_settled()
    view = topology.inspect(state)
    return agree(view)
  end
  if agree(view) and is_whole(view) then return end
  session.poll(state, "all nodes agree about the slots", SETTLE_TIMEOUT, is_settled)
  if is_whole(view) then return end
  admin.load(state, state.nodes)
  state.rolls_forward = true
  fix.check(state, true)
  session.poll(state, "all nodes agree about the slots", SETTLE_TIMEOUT, is_settled)
end

---Runs redis-cli --cluster fix on these nodes, as an administrative operation with its own output and result.
---@param nodes Node[]
---@param options FixOptions
---@param rolls_forward boolean move the keys of an interrupted migration before its owner changes, as fix.repair does
---@return FixResult|Operation|nil result
---@return string? error
---@return string? output
function fix.run(nodes, options, rolls_forward)
  return operation.run(rolls_forward and "repair_slots" or "fix", options, function(state)
    state.with_unreachable, state.replace, state.rolls_forward = options.unreachable, options.replace, rolls_forward
    admin.load(state, nodes)
    admin.info(state)
    fix.check(state)
    return object.strict(state.fixed, "the result of fix")
  end)
end

---@param self Cluster
---@param options FixOptions?
---@return FixResult|Operation|nil result
---@return string? error
---@return string? output
function cluster_methods.fix(self, options)
  local nodes = registry.nodes_of(self, "fix")
  options = operation.check_options(options or {}, { unreachable = "boolean", replace = "boolean" }, "fix")
  return fix.run(nodes, options, false)
end

return fix
