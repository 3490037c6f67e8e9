-- Slots go to other nodes with their keys: reshard, rebalance, move_slot (protocol.md §9.9 and §9.10).
;(function() -- names of its own: Lua allows 200 in the whole prelude
local put, ask, try = manager.put, manager.ask, manager.try

-- A command of a move, after the pause that a class needs to see it.
local function step(state, own, line)
  if state.pace then core.sleep(state.pace) end
  return try(state, own, line)
end

local function setslot(state, own, slot, word, peer)
  return step(state, own, format("CLUSTER SETSLOT %d %s %s", slot, word, peer.id))
end

-- Keys ---------------------------------------------------------------------------------------------------------------------------

local function migrate(state, from, to, names, replace)
  if state.pace then core.sleep(state.pace) end
  return ask(state, from, credentials.migrate_line(to.node, names, state.login, replace))
end

-- The target has keys of these names already. Equal values may be replaced; others only when the user has said so.
local function must_replace(state, from, to, names, how)
  put(state, "\n*** Target key exists\n")
  if not how.replace then
    put(state, "*** Checking key values on both nodes...\n")
    local line, differ = "DEBUG DIGEST-VALUE " .. concat(names, " "), {}
    local here, there = try(state, from, line), try(state, to, line)
    for i, value in ipairs(here) do
      if value ~= there[i] and value:find "[^0]" and there[i]:find "[^0]" then differ[#differ + 1] = names[i] end
    end
    if #differ > 0 then
      manager.refuse(state, "*** Found %d key(s) in both source node and target node having different values.\n    Source node: %s\n" ..
        "    Target node: %s\n    Keys(s):\n    - %s\nPlease fix the above key(s) manually and try again or relaunch the command \n" ..
        "with --cluster-replace option to force key overriding.", #differ, from.address, to.address, concat(differ, "\n    - "))
    end
  end
  put(state, "*** Replacing target keys...\n")
end

local function is_served(state, own, slot)
  for _, range in ipairs(try(state, own, "CLUSTER SLOTS")) do
    if slot >= range[1] and slot <= range[2] then return true end
  end
  return false
end

-- What is done about an error of MIGRATE: the second try, or the end.
local function migrate_again(state, from, to, slot, names, how, wrong)
  local busy = wrong:find("BUSYKEY", 1, true) ~= nil
  if busy then
    must_replace(state, from, to, names, how)
  elseif not is_served(state, from, slot) then
    if how.fix then
      put(state, "*** Slot was not served, setting owner to node %s.\n", to.address)
      setslot(state, from, slot, "NODE", to)
    end
  else
    return nil, wrong
  end
  return migrate(state, from, to, names, busy)
end

-- The keys of a slot go, some at a time, with a dot for each: returns how many.
local function move_keys(state, from, to, slot, how)
  local keys = 0
  while true do
    local names = step(state, from, format("CLUSTER GETKEYSINSLOT %d %d", slot, how.pipeline or 10))
    if #names == 0 then return keys end
    for i, name in ipairs(names) do names[i] = quoted(name) end
    local reply, wrong = migrate(state, from, to, names)
    if not reply then reply, wrong = migrate_again(state, from, to, slot, names, how, wrong) end
    if not reply then
      put(state, "\n")
      manager.complain(state, from, wrong)
      manager.stop(format("%s answered \"%s\" to MIGRATE%s", from.node.name, wrong, state.login and "" or credentials.migrate_advice(to.node)))
    end
    keys = keys + #names
    if not how.quiet then put(state, ("."):rep(#names)) end
  end
end

-- One slot -----------------------------------------------------------------------------------------------------------------------

-- A primary that has lost its last slot may be a replica already, and says so.
local function tell_source(state, from, to, slot)
  if state.pace then core.sleep(state.pace) end
  local reply, wrong = ask(state, from, format("CLUSTER SETSLOT %d NODE %s", slot, to.id))
  if reply or wrong:find("Please use SETSLOT only with masters", 1, true) then return end
  manager.complain(state, from, wrong)
  manager.stop(format("%s answered \"%s\" to CLUSTER SETSLOT", from.node.name, wrong))
end

-- `how`: quiet (no text), cold (only the keys; nobody's slots change). Returns how many keys went.
function manager.move(state, from, to, slot, how)
  if not how.quiet then put(state, "Moving slot %d from %s to %s: ", slot, from.address, to.address) end
  if not how.cold then
    setslot(state, to, slot, "IMPORTING", from)
    setslot(state, from, slot, "MIGRATING", to)
  end
  local keys = move_keys(state, from, to, slot, how)
  if not how.quiet then put(state, "\n") end
  if not how.cold then
    setslot(state, to, slot, "NODE", to)
    tell_source(state, from, to, slot)
    for _, own in ipairs(manager.primaries(state)) do
      if own ~= to and own ~= from then setslot(state, own, slot, "NODE", to) end
    end
  end
  manager.tell_moved(state, slot, from, to, keys)
  return keys
end

-- Many slots ---------------------------------------------------------------------------------------------------------------------

local move_options = { pipeline = "number", pace = "any", replace = "boolean", plan = "boolean", atomic = "boolean" }
local function read_move_options(options, allowed, method)
  for name, kind in pairs(move_options) do allowed[name] = kind end
  manager.check_options(options, allowed, method)
  if options.atomic and options.plan then fail("%s: there is a forecast only for the classic way; leave out atomic", method) end
  return { pipeline = whole(options.pipeline or 10, 1, 100000, method .. ": pipeline"), replace = options.replace, plan = options.plan,
    atomic = options.atomic,
    pace = options.pace and ns_of(options.pace, method .. ": pace") }
end

-- The forecast ---------------------------------------------------------------------------------------------------------------------

local FSYNC = 2000000 -- a new config epoch is on the disks of target and source before they answer

-- What a command takes now at each primary: PING is asked three times. A list by place, in ns.
local function measure(state)
  local spans = {}
  for i, own in ipairs(state.members) do
    if not own.is_replica then
      local start = core.now()
      for _ = 1, 3 do try(state, own, "PING") end
      spans[i] = (core.now() - start) // 3
    end
  end
  return spans
end

-- Nothing moves. The time is a sum, which the text shows: commands, ways over the network, keys, new epochs.
local function forecast(state, moves, how)
  local call, all, blocked, connected = measure(state), 0, {}, {}
  for _, span_of in pairs(call) do all = all + span_of end
  local sum = { commands = 0, migrates = 0, keys = 0, bytes = 0, epochs = 0 }
  local commands, ways, work, pauses = 0, 0, 0, 0
  for i = 1, #moves, 3 do
    local slot, from, to = moves[i], moves[i + 1], moves[i + 2]
    local source, target = host_numbers[state.members[from].node], host_numbers[state.members[to].node]
    local keys, migrates, bytes, leaving, arriving, longest = core.slot_cost(source, target, slot, how.pipeline)
    local way = 2 * core.way(source, target)
    -- IMPORTING and MIGRATING, NODE at all primaries, and GETKEYSINSLOT once more than MIGRATE
    commands = commands + all + call[to] + (2 * migrates + 2) * call[from]
    sum.commands = sum.commands + #manager.primaries(state) + 3 + 2 * migrates
    ways, work = ways + migrates * way, work + leaving + arriving
    local pair = from .. ">" .. to
    if migrates > 0 and not connected[pair] then connected[pair], ways = true, ways + way end -- the first opens a connection
    sum.migrates, sum.keys, sum.bytes = sum.migrates + migrates, sum.keys + keys, sum.bytes + bytes
    if moves[i - 1] ~= to then sum.epochs = sum.epochs + 1 end
    for place, busy in pairs { [from] = migrates * way + leaving + arriving, [to] = arriving } do
      local node = state.members[place].node
      blocked[node] = blocked[node] or { total = 0, longest = 0 }
      blocked[node].total = blocked[node].total + busy
      local at_once = place == from and (migrates > 0 and way + longest or 0) or arriving // math.max(migrates, 1)
      blocked[node].longest = math.max(blocked[node].longest, at_once)
    end
    pauses = pauses + (#manager.primaries(state) + 3 + 2 * migrates) * (how.pace or 0)
  end
  local takes = commands + ways + work + sum.epochs * FSYNC + pauses
  put(state, "\nForecast: %d slots with %d keys (%d bytes) will take %s\n", #moves // 3, sum.keys, sum.bytes, core.span_text(takes))
  put(state, "  = %s for %d commands + %s on the way for %d MIGRATE + %s of work on keys + %s for %d new epochs", core.span_text(commands),
    sum.commands, core.span_text(ways), sum.migrates, core.span_text(work), core.span_text(sum.epochs * FSYNC), sum.epochs)
  put(state, how.pace and " + %s of pauses\n" or "\n", how.pace and core.span_text(pauses) or nil)
  for _, own in ipairs(state.members) do
    local busy = blocked[own.node]
    if busy then
      put(state, "  %s answers nobody for %s in all, for %s at most at once\n", own.node.name, core.span_text(busy.total),
        core.span_text(busy.longest))
      busy.total, busy.longest = span(busy.total), span(busy.longest)
    end
  end
  return strict({ slots = #moves // 3, keys = sum.keys, bytes = sum.bytes, takes = span(takes), blocked = blocked,
    moves = manager.plan_text(state, moves, function(own) return own.node.name end) }, "a forecast")
end

-- The moves of a plan: slot, place of the source, place of the target, and so on.
local function carry_out(state, moves, how, after)
  if how.plan then return forecast(state, moves, how) end
  local start, keys = core.now(), 0
  manager.tell_plan(state, moves)
  if how.atomic then keys = manager.move_atomically(state, moves, after) end
  for i = 1, how.atomic and 0 or #moves, 3 do
    keys = keys + manager.move(state, state.members[moves[i + 1]], state.members[moves[i + 2]], moves[i], how)
    if after then after(i) end
  end
  return strict({ slots = #moves // 3, keys = keys, took = span(core.now() - start) }, "what an operation returns")
end

-- Its place in the list of members, for the plans.
local function place_of(state, node, method)
  for i, own in ipairs(state.members) do
    if own.node == node and not own.is_replica then return i end
  end
  manager.refuse(state, "*** The specified node (%s) is not known or not a master, please retry.", node and node:id() or method)
end
local function owner_places(state)
  local owner, places, list = manager.owners(state), {}, {}
  for i, own in ipairs(state.members) do places[own] = i end
  for slot = 0, 16383 do list[slot + 1] = places[owner[slot]] or 0 end
  return list
end

-- c:move_slot(slot, to): one slot goes to another node
function cluster_methods.move_slot(self, slot, to, options)
  local nodes = nodes_of(self, "move_slot")
  slot = whole(slot, 0, 16383, "move_slot: the slot")
  host_of(to, "move_slot: the target")
  options = options or {}
  local how = read_move_options(options, {}, "move_slot")
  return manager.operate("move_slot", options, function(state)
    manager.load_sound(state, nodes, "resharding")
    local from, target = owner_places(state)[slot + 1], place_of(state, to, "move_slot")
    if from == target then manager.refuse(state, "slot %d is at %s already", slot, to.name) end
    return carry_out(state, { slot, from, target }, how)
  end, options.plan)
end

local function tell_plan(state, slots, sources, target, moves)
  put(state, "\nReady to move %d slots.\n  Source nodes:\n", slots)
  for _, source in ipairs(sources) do put(state, manager.member_text(state.members[source], 4)) end
  put(state, "  Destination node:\n" .. manager.member_text(state.members[target], 4) .. "  Resharding plan:\n")
  for i = 1, #moves, 3 do put(state, "    Moving slot %d from %s\n", moves[i], state.members[moves[i + 1]].id) end
end

-- The moves of slots that are named, one source after the other, so that each empties in one go.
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

-- How many slots, or which ones: "100-199".
local function read_slots(options)
  if type(options.slots) ~= "string" then return whole(options.slots, 1, 16384, "reshard: slots") end
  local first, last = options.slots:match "^(%d+)%-(%d+)$"
  if not first then fail("reshard: slots must be a number of slots or a range such as \"100-199\", not %s", shown(options.slots)) end
  first = whole(tonumber(first), 0, 16383, "reshard: the first slot")
  last = whole(tonumber(last), first, 16383, "reshard: the last slot")
  if options.from ~= nil then fail("reshard: slots that are named come from their owners; leave out from") end
  return last - first + 1, first, last
end

-- c:reshard { slots = 1000 or "100-199", to = node, from = node or list }: from all other primaries when `from` is not given
function cluster_methods.reshard(self, options)
  local nodes = nodes_of(self, "reshard")
  if type(options) ~= "table" then fail("reshard wants a table, as in c:reshard { slots = 1000, to = c.n4 }, not %s", shown(options)) end
  local how = read_move_options(options, { slots = "any", to = "any", from = "any" }, "reshard")
  local slots, first, last = read_slots(options)
  host_of(options.to, "reshard: to")
  local from = options.from
  if from ~= nil and (type(from) ~= "table" or host_numbers[from]) then
    host_of(from, "reshard: from")
    from = { from }
  end
  for i, each in ipairs(from or {}) do host_of(each, "reshard: from, entry " .. i) end
  return manager.operate("reshard", options, function(state)
    manager.load_sound(state, nodes, "resharding")
    local sources, target = {}, place_of(state, options.to, "reshard")
    if first then
      local moves, owners = plan_range(owner_places(state), first, last, target)
      if #moves == 0 then manager.refuse(state, "slots %s are at %s already", options.slots, options.to.name) end
      tell_plan(state, #moves // 3, owners, target, moves)
      return carry_out(state, moves, how)
    end
    for _, each in ipairs(from or {}) do
      local place = place_of(state, each, "reshard")
      if place == target then manager.refuse(state, "*** It is not possible to use the target node as source node.") end
      sources[#sources + 1] = place
    end
    for i, own in ipairs(from and {} or state.members) do
      if not own.is_replica and i ~= target then sources[#sources + 1] = i end
    end
    local moves = core.plan_reshard(owner_places(state), sources, target, slots)
    tell_plan(state, slots, sources, target, moves)
    return carry_out(state, moves, how)
  end, options.plan)
end

-- The slots of a plan go in groups, from one node to another; a # for each.
local function groups_of(moves)
  local counts, first = {}, 1
  for i = 1, #moves, 3 do
    if moves[i + 1] ~= moves[first + 1] or moves[i + 2] ~= moves[first + 2] then first = i end
    counts[first] = (counts[first] or 0) + 1
  end
  return counts
end

-- c:rebalance { weights = { [c.n1] = 2 }, threshold = 2, use_empty = true, by = "slots" }
function cluster_methods.rebalance(self, options)
  local nodes = nodes_of(self, "rebalance")
  options = options or {}
  local how = read_move_options(options, { weights = "table", threshold = "number", use_empty = "boolean", by = "string",
    last = "any" }, "rebalance")
  how.quiet = true
  local weights = options.weights or {}
  for node, weight in pairs(weights) do
    host_of(node, "rebalance: weights")
    if type(weight) ~= "number" or weight < 0 then fail("rebalance: the weight of %s must be a number from 0, not %s", node.name, shown(weight)) end
  end
  if options.by and options.by ~= "slots" then return manager.rebalance_by(self, options) end
  return manager.operate("rebalance", options, function(state)
    manager.load_sound(state, nodes, "rebalancing", true)
    local taking, shares, total, threshold = {}, {}, 0, options.threshold or 2
    for i, own in ipairs(state.members) do
      if not own.is_replica and (own.slots > 0 or options.use_empty) then
        taking[#taking + 1], shares[#shares + 1] = i, weights[own.node] or 1
        total = total + shares[#shares]
      end
    end
    local moves = core.plan_rebalance(owner_places(state), taking, shares, threshold)
    local groups = groups_of(moves)
    if #moves == 0 then put(state, "*** No rebalancing needed! All nodes are within the %.2f%% threshold.\n", threshold)
    else put(state, ">>> Rebalancing across %d nodes. Total weight = %.2f\n", #taking, total) end
    local function announce(i)
      if groups[i] then
        put(state, "Moving %d slots from %s to %s\n", groups[i], state.members[moves[i + 1]].address, state.members[moves[i + 2]].address)
      end
    end
    announce(1)
    return carry_out(state, moves, how, function(i)
      put(state, (groups[i + 3] or i + 3 > #moves) and "#\n" or "#")
      announce(i + 3)
    end)
  end, options.plan)
end
end)()
