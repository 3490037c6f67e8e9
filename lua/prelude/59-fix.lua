-- c:fix(): what redis-cli --cluster fix mends (protocol.md §9.14): slots that are open, and slots without an owner. Its questions are
-- answered with yes.
;(function() -- names of its own: Lua allows 200 in the whole prelude
local SETTLE = 10 * S
local put, ask, try, move = manager.put, manager.ask, manager.try, manager.move
local function how(state, more)
  more.pipeline, more.fix, more.replace = 10, true, state.replace
  return more
end

local function keys_at(state, own, slot) return try(state, own, format("CLUSTER COUNTKEYSINSLOT %d", slot)) end
local function close(state, own, slot) try(state, own, format("CLUSTER SETSLOT %d STABLE", slot)) end
local function has(own, slot)
  for _, range in ipairs(own.ranges) do
    if slot >= range[1] and slot <= range[2] then return true end
  end
  return false
end
local function mark_of(marks, slot)
  for _, mark in ipairs(marks) do
    if mark.slot == slot then return mark end
  end
end
local function remove(list, own)
  for i, each in ipairs(list) do
    if each == own then table.remove(list, i) return end
  end
end
local function addresses(list)
  local words = {}
  for i, own in ipairs(list) do words[i] = own.address end
  return concat(words, ",")
end

local function refuse_unreachable(state, what)
  if state.unreachable == 0 or state.with_unreachable then return end
  local text = format("*** Fixing %s with %d unreachable masters is dangerous: redis-cli will assume that slots about masters that are not " ..
    "reachable are not covered, and will try to reassign them to the reachable nodes. This can cause data loss and is rarely what you want " ..
    "to do. If you really want to proceed use the --cluster-fix-with-unreachable-masters option.", what, state.unreachable)
  put(state, text .. "\n")
  error({ trouble = text, exits = true }, 0)
end

-- DELSLOTS answers with an error when the slot had no owner there: that is no trouble.
local function drop(state, own, slot)
  local done = ask(state, own, format("CLUSTER DELSLOTS %d", slot))
  if not done then try(state, own, "CLUSTER SLOTS") end
end

-- The node becomes the owner, with an epoch that convinces the others.
local function give(state, own, slot, closes)
  try(state, own, "MULTI")
  try(state, own, format("CLUSTER DELSLOTS %d", slot))
  try(state, own, format("CLUSTER ADDSLOTS %d", slot))
  if closes then close(state, own, slot) end
  try(state, own, "CLUSTER BUMPEPOCH")
  try(state, own, "EXEC")
  own.ranges[#own.ranges + 1] = { slot, slot }
end

-- The first with the most keys, even when nobody has any.
local function with_most_keys(state, list, slot)
  local best, most = nil, 0
  for _, own in ipairs(list) do
    local keys = keys_at(state, own, slot)
    if not best or keys > most then best, most = own, keys end
  end
  return best
end

-- Open slots ---------------------------------------------------------------------------------------------------------------------

-- Who serves the slot or has keys of it.
local function find_owners(state, slot)
  local owners = {}
  for _, own in ipairs(manager.primaries(state)) do
    if has(own, slot) then
      owners[#owners + 1] = own
    elseif keys_at(state, own, slot) > 0 then
      put(state, "*** Found keys about slot %d in non-owner node %s!\n", slot, own.address)
      owners[#owners + 1] = own
    end
  end
  return owners
end

-- Who moves it away, and who takes it: whoever has keys of it, too.
local function find_marks(state, slot, owner)
  local migrating, importing = {}, {}
  for _, own in ipairs(manager.primaries(state)) do
    if mark_of(own.migrating, slot) then
      migrating[#migrating + 1] = own
    elseif mark_of(own.importing, slot) then
      importing[#importing + 1] = own
    elseif own ~= owner and keys_at(state, own, slot) > 0 then
      put(state, "*** Found keys about slot %d in node %s!\n", slot, own.address)
      importing[#importing + 1] = own
    end
  end
  if #migrating > 0 then put(state, "Set as migrating in: %s\n", addresses(migrating)) end
  if #importing > 0 then put(state, "Set as importing in: %s\n", addresses(importing)) end
  return migrating, importing
end

-- One owner stays; the others hold their keys as if they were importing.
local function settle_owner(state, slot, owners, migrating, importing)
  put(state, ">>> No single clear owner for the slot, selecting an owner by # of keys...\n")
  local owner = with_most_keys(state, manager.primaries(state), slot)
  if not owner then manager.refuse(state, "[ERR] Can't select a slot owner. Impossible to fix.") end
  put(state, "*** Configuring %s as the slot owner\n", owner.address)
  close(state, owner, slot)
  give(state, owner, slot)
  remove(migrating, owner)
  remove(importing, owner)
  for _, own in ipairs(#owners > 1 and owners or {}) do
    if own ~= owner then
      drop(state, own, slot)
      try(state, own, format("CLUSTER SETSLOT %d NODE %s", slot, owner.id))
      try(state, own, format("CLUSTER SETSLOT %d IMPORTING %s", slot, owner.id))
      remove(importing, own)
      remove(migrating, own)
      importing[#importing + 1] = own
    end
  end
  return owner
end

-- Only importing: the keys go to the owner.
local function collect(state, slot, owner, importing)
  put(state, ">>> Case 2: Moving all the %d slot keys to its owner %s\n", slot, owner.address)
  for _, own in ipairs(importing) do
    if own ~= owner then
      move(state, own, owner, slot, how(state, { cold = true }))
      put(state, ">>> Setting %d as STABLE in %s\n", slot, own.address)
      close(state, own, slot)
    end
  end
  for _, own in ipairs(manager.primaries(state)) do
    if own ~= owner then try(state, own, format("CLUSTER SETSLOT %d NODE %s", slot, owner.id)) end
  end
end

-- One migrates, several import, and none of these has keys: the declared target gets the slot, if it is among them.
local function choose_target(state, slot, source, importing)
  local target
  for _, own in ipairs(importing) do
    if keys_at(state, own, slot) > 0 then return false end
    if own.id == mark_of(source.migrating, slot).id then target = own end
  end
  if target then
    put(state, ">>> Case 3: Moving slot %d from %s to %s and closing it on all the other importing nodes.\n", slot, source.address,
      target.address)
    move(state, source, target, slot, how(state, {}))
  else
    put(state, ">>> Case 3: Closing slot %d on both migrating and importing nodes.\n", slot)
    close(state, source, slot)
  end
  for _, own in ipairs(importing) do
    if own ~= target then close(state, own, slot) end
  end
  return true
end

-- Only migrating, by the owner or by a node without keys: nothing has gone.
local function close_source(state, slot, source, owner)
  if source ~= owner and #try(state, source, format("CLUSTER GETKEYSINSLOT %d 10", slot)) > 0 then return false end
  put(state, ">>> Case 4: Closing slot %d on %s\n", slot, source.address)
  close(state, source, slot)
  return true
end

local function fix_open(state, slot)
  refuse_unreachable(state, "open slots")
  put(state, ">>> Fixing open slot %d\n", slot)
  local owners = find_owners(state, slot)
  local owner = #owners == 1 and owners[1] or nil
  local migrating, importing = find_marks(state, slot, owner)
  local told = { addresses(migrating), addresses(importing) }
  owner = owner or settle_owner(state, slot, owners, migrating, importing)
  local source = migrating[1]
  if #migrating == 1 and #importing == 1 then
    put(state, ">>> Case 1: Moving slot %d from %s to %s\n", slot, source.address, importing[1].address)
    move(state, source, importing[1], slot, how(state, {}))
  elseif #migrating == 0 and #importing > 0 then
    collect(state, slot, owner, importing)
  elseif not (#migrating == 1 and #importing > 1 and choose_target(state, slot, source, importing)) and
      not (#migrating == 1 and #importing == 0 and close_source(state, slot, source, owner)) then
    manager.refuse(state, "[ERR] Sorry, redis-cli can't fix this slot yet (work in progress). Slot is set as migrating in %s, as importing in " ..
      "%s, owner is %s", told[1], told[2], owner.address)
  end
  state.fixed.open = state.fixed.open + 1
end

-- Slots without an owner ---------------------------------------------------------------------------------------------------------

-- Several have keys of it: whoever has the most gets those of the others.
local function gather_at(state, slot, holders)
  local target = with_most_keys(state, holders, slot)
  put(state, ">>> Covering slot %d moving keys to %s\n", slot, target.address)
  give(state, target, slot, true)
  for _, own in ipairs(holders) do
    if own ~= target then
      try(state, own, format("CLUSTER SETSLOT %d NODE %s", slot, target.id))
      try(state, own, format("CLUSTER SETSLOT %d IMPORTING %s", slot, target.id))
      move(state, own, target, slot, how(state, { cold = true }))
      close(state, own, slot)
    end
  end
end

local function cover(state, slot, own)
  put(state, ">>> Covering slot %d with %s\n", slot, own.address)
  give(state, own, slot)
end

local kinds = {
  { "The following uncovered slots have no keys across the cluster:", "Fix these slots by covering with a random node?",
    function(state, slot, _, turn)
      local primaries = manager.primaries(state)
      cover(state, slot, primaries[(turn - 1) % #primaries + 1])
    end },
  { "The following uncovered slots have keys in just one node:", "Fix these slots by covering with those nodes?",
    function(state, slot, holders) cover(state, slot, holders[1]) end },
  { "The following uncovered slots have keys in multiple nodes:", "Fix these slots by moving keys into a single node?", gather_at },
}

local function holders_of(state, slot)
  local holders = {}
  for _, own in ipairs(manager.primaries(state)) do
    if #try(state, own, format("CLUSTER GETKEYSINSLOT %d 1", slot)) > 0 then holders[#holders + 1] = own end
  end
  return holders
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
      local text, question, mend = table.unpack(kinds[i])
      local ranges = {}
      for _, slot in ipairs(group) do
        local last = ranges[#ranges]
        if last and last[2] == slot - 1 then last[2] = slot else ranges[#ranges + 1] = { slot, slot } end
      end
      put(state, "%s\n%s\n%s (type 'yes' to accept): yes\n", text, manager.ranges_text(ranges), question)
      for turn, slot in ipairs(group) do mend(state, slot, holders[slot], turn) end
      state.fixed.uncovered = state.fixed.uncovered + #group
    end
  end
end

-- Do all nodes that answer name the same owners? News of the last change may still be on its way.
local function agree(look)
  local first
  for _, row in ipairs(look.rows) do
    local signature = row.answers and core.signature(row.text)
    first = first or signature
    if signature and signature ~= first then return false end
  end
  return true
end

-- Are no slots open, and has each one an owner?
local function is_whole(look)
  local owned, open = 0, 0
  for _, row in ipairs(look.rows) do owned, open = owned + row.slots, open + #row.migrating + #row.importing end
  return owned == 16384 and open == 0
end

-- Finishes what an operator that died has left.
function manager.mend(state)
  local look = manager.look(state)
  local function is_settled()
    look = manager.look(state)
    return agree(look)
  end
  if agree(look) and is_whole(look) then return end
  manager.poll(state, "all nodes agree about the slots", SETTLE, is_settled)
  if is_whole(look) then return end
  state.fixed = { open = 0, uncovered = 0 }
  manager.load(state, state.nodes)
  manager.check(state, true, { open_slot = fix_open, holes = fix_holes })
  manager.poll(state, "all nodes agree about the slots", SETTLE, is_settled)
end

-- c:fix { unreachable = true, replace = true }: how many slots were open, and how many had no owner
function cluster_methods.fix(self, options)
  local nodes = nodes_of(self, "fix")
  options = options or {}
  manager.check_options(options, { unreachable = "boolean", replace = "boolean" }, "fix")
  return manager.operate("fix", options, function(state)
    state.fixed, state.with_unreachable, state.replace = { open = 0, uncovered = 0 }, options.unreachable, options.replace
    manager.load(state, nodes)
    manager.info(state)
    manager.check(state, false, { open_slot = fix_open, holes = fix_holes })
    return strict(state.fixed, "what fix returns")
  end)
end
end)()
