-- Nodes become members and leave: create, add_node, del_node (protocol.md §9.11 and §9.12).
;(function() -- names of its own: Lua allows 200 in the whole prelude
local put, ask, try = manager.put, manager.ask, manager.try
local AGREE = 600 * S -- redis-cli waits for ever

-- The member must be alone and without keys.
local function must_be_empty(state, own)
  local info = try(state, own, "INFO")
  local known = not info:find("\ndb0:", 1, true) and try(state, own, "CLUSTER INFO"):match "cluster_known_nodes:(%d+)"
  if known == "1" then return end
  manager.refuse(state, "[ERR] Node %s is not empty. Either the node already knows other nodes (check with CLUSTER NODES) or contains some " ..
    "key in database 0.", own.address)
end

-- A node that nobody knows yet.
local function meet_new(state, node)
  local own = manager.member(state, node)
  local _, wrong, unreachable = ask(state, own, "INFO")
  if unreachable then manager.refuse(state, "Could not connect to Redis at %s: Connection refused", own.address) end
  if not wrong then _, wrong = manager.load_own(state, own) end
  if wrong then manager.refuse(state, "[ERR] Node %s %s", own.address, wrong) end
  must_be_empty(state, own)
  return own
end

-- Which nodes do not answer whom, as the members tell it.
local function tell_links(state)
  local silent, names = {}, {}
  for _, own in ipairs(state.members) do
    for line in try(state, own, "CLUSTER NODES"):gmatch "[^\n]+" do
      local address, flags, link = line:match "^%S+ (%S+) (%S+) %S+ %S+ %S+ %S+ (%S+)"
      if not flags:find "myself" and (link == "disconnected" or flags:find "handshake") then
        if not silent[address] then silent[address], names[#names + 1] = {}, address end
        silent[address][#silent[address] + 1] = "   " .. own.address .. "\n"
      end
    end
  end
  if #names == 0 then return end
  put(state, "\nWarning: %d node(s) may be unreachable\n", #names)
  for _, address in ipairs(names) do
    put(state, " - The port %s of node %s may be unreachable from:\n%sCluster bus ports must be reachable by every node.\n" ..
      "Remember that cluster bus ports are different from standard instance ports.\n", address:match "@(%d+)", address:match "^[^:]*",
      concat(silent[address]))
  end
end

local function wait_for_join(state)
  local start, turns = core.now(), 0
  core.sleep(S)
  put(state, "Waiting for the cluster to join\n")
  while not manager.agree(state) do
    put(state, ".")
    core.sleep(S)
    turns = turns + 1
    if turns > 20 + 0.15 * #state.members // 1 then
      tell_links(state)
      turns = 0
    end
    if core.now() - start > AGREE then manager.stop("the nodes do not agree after 10 min; can all reach each other?") end
  end
  put(state, "\n")
end

-- redis-cli ends when all know the owners; a script goes on when they know each other, too.
local function all_known(nodes)
  for _, each in ipairs(nodes) do
    if core.known(host_numbers[each]) < #nodes then return false end
  end
  return true
end

---@param state table
---@param nodes table[]
local function await_known(state, nodes)
  if wait_until(function() return all_known(nodes) end, span(AGREE)) then return end
  core.warn(state.line, state.method .. " is incomplete", "not all nodes know each other after 10 min")
end

-- Create -------------------------------------------------------------------------------------------------------------------------

-- The plan as redis-cli tells it: the replicas are taken in turn from the nodes behind the primaries, the first of these last.
local function tell_create(state, plan)
  local primaries, rest, given = {}, {}, {}
  put(state, ">>> Performing hash slots allocation on %d nodes...\n", #plan)
  for i, part in ipairs(plan) do
    if part.first then
      put(state, "Master[%d] -> Slots %d - %d\n", #primaries, part.first, part.last)
      primaries[#primaries + 1] = i
    else
      rest[#rest + 1] = i
    end
  end
  rest[#rest + 1] = table.remove(rest, 1)
  local even = #rest // #primaries
  for round = 1, 2 do -- the second has those that are left over
    if round == 2 and #rest > even * #primaries then put(state, "Adding extra replicas...\n") end
    for _, primary in ipairs(primaries) do
      local count = 0
      for _, i in ipairs(rest) do
        if plan[i].primary == primary and not given[i] and (round == 2 or count < even) then
          given[i], count = true, count + 1
          put(state, "Adding replica %s to %s\n", state.members[i].address, state.members[primary].address)
        end
      end
    end
  end
end

local function tell_members(state, plan)
  for i, part in ipairs(plan) do
    local own = state.members[i]
    if part.first then
      own.ranges, own.slots = { { part.first, part.last } }, part.last - part.first + 1
      put(state, manager.member_text(own))
    else
      put(state, "S: %s %s\n   replicates %s\n", own.id, own.address, state.members[part.primary].id)
    end
  end
end

local function slots_between(first, last)
  local words = {}
  for slot = first, last do words[#words + 1] = slot end
  return concat(words, " ")
end

local function create(state, nodes, plan)
  state.members = {}
  for i, each in ipairs(nodes) do state.members[i] = meet_new(state, each) end
  local all = state.members
  tell_create(state, plan)
  tell_members(state, plan)
  for i, part in ipairs(plan) do
    -- nobody knows a primary yet: the replicas are told again below
    if part.first then try(state, all[i], "CLUSTER ADDSLOTS " .. slots_between(part.first, part.last))
    else ask(state, all[i], "CLUSTER REPLICATE " .. all[part.primary].id) end
  end
  put(state, ">>> Nodes configuration updated\n>>> Assign a different config epoch to each node\n")
  -- the reply is not read: a node that has an epoch from an earlier cluster keeps it
  for i, part in ipairs(plan) do ask(state, all[i], format("CLUSTER SET-CONFIG-EPOCH %d", part.epoch)) end
  put(state, ">>> Sending CLUSTER MEET messages to join the cluster\n")
  for i = 2, #nodes do try(state, all[i], format("CLUSTER MEET %s %d", nodes[1].ip, nodes[1].port)) end
  wait_for_join(state)
  for i, part in ipairs(plan) do
    if part.primary then try(state, all[i], "CLUSTER REPLICATE " .. all[part.primary].id) end
  end
  manager.load_from(state, all[1])
  manager.check(state)
  await_known(state, nodes)
  return true
end

function cluster_methods.create(self, options)
  local nodes = nodes_of(self, "create")
  options = options or {}
  manager.check_options(options, { replicas = "number" }, "create")
  local replicas = whole(options.replicas or members[self].replicas, 0, 20, "create: replicas")
  if members[self].formed then
    if replicas == members[self].replicas then return end -- so that `formed = true` is the only word to change
    fail("create: the cluster is formed already, with %d replicas of each primary", members[self].replicas)
  end
  local plan = plan_of(nodes, replicas, "create")
  local done, wrong, text = manager.operate("create", options, function(state)
    state.raises = not options.background
    return create(state, nodes, plan)
  end)
  if not done then fail("create: %s", wrong) end
  return done, wrong, text
end

-- Add and delete -----------------------------------------------------------------------------------------------------------------

-- The first primary with the fewest replicas.
local function loneliest(state)
  local best
  for _, own in ipairs(manager.primaries(state)) do
    if not best or own.replicas < best.replicas then best = own end
  end
  return best
end

-- The functions of the cluster go to a new primary; a replica gets them from its own.
local function send_functions(state, own)
  put(state, ">>> Getting functions from cluster\n")
  local functions = try(state, state.members[1], "FUNCTION DUMP")
  put(state, ">>> Send FUNCTION LIST to %s to verify there is no functions in it\n", own.address)
  if #try(state, own, "FUNCTION LIST") > 0 then
    manager.refuse(state, ">>> New node already contains functions and can not be added to the cluster. Use FUNCTION FLUSH and try again.")
  end
  put(state, ">>> Send FUNCTION RESTORE to %s\n", own.address)
  try(state, own, "FUNCTION RESTORE " .. quoted(functions))
end

local function primary_for(state, wanted)
  if wanted == true then
    local own = loneliest(state)
    put(state, "Automatically selected master %s\n", own.address)
    return own
  end
  return manager.member_with(state, wanted:id()) or manager.refuse(state, "[ERR] No such master ID %s", wanted:id())
end

local function add(state, nodes, node, replica_of)
  put(state, ">>> Adding node %s:%d to cluster %s:%d\n", node.ip, node.port, nodes[1].ip, nodes[1].port)
  manager.load_sound(state, nodes)
  local primary = replica_of and primary_for(state, replica_of)
  local own, first = meet_new(state, node), state.members[1].node
  state.members[#state.members + 1] = own
  if not primary then send_functions(state, own) end
  put(state, ">>> Send CLUSTER MEET to node %s to make it join the cluster.\n", own.address)
  try(state, own, format("CLUSTER MEET %s %d", first.ip, first.port))
  if primary then
    wait_for_join(state)
    put(state, ">>> Configure node as replica of %s.\n", primary.address)
    try(state, own, "CLUSTER REPLICATE " .. primary.id)
    local advice = credentials.replication_advice(node, primary.node)
    if advice ~= "" then core.warn(state.line, format("%s cannot copy the data of %s", node, primary.node), advice:sub(3)) end
  end
  put(state, "[OK] New node added correctly.\n")
  return node
end

-- c:add_node(node, { replica_of = primary or true }): it is a member from now on
function cluster_methods.add_node(self, node, options)
  local nodes = nodes_of(self, "add_node")
  host_of(node, "add_node: the node")
  options = options or {}
  manager.check_options(options, { replica_of = "any" }, "add_node")
  if options.replica_of and options.replica_of ~= true then host_of(options.replica_of, "add_node: replica_of") end
  for _, each in ipairs(nodes) do
    if each == node then fail("add_node: %s is a member already", node.name) end
  end
  default_profile.check(node)
  return manager.operate("add_node", options, function(state)
    add(state, nodes, node, options.replica_of)
    nodes[#nodes + 1], members[self].names[node.name] = node, node
    tell_member(self, node, true)
    await_known(state, nodes)
    return node
  end)
end

local function delete(state, nodes, node)
  local id = node:id()
  local through = manager.first_running(nodes, node) or node
  put(state, ">>> Removing node %s from cluster %s:%d\n", id, through.ip, through.port)
  manager.load(state, nodes, node)
  local own = manager.member_with(state, id) or manager.refuse(state, "[ERR] No such node ID %s", id)
  if own.slots > 0 then manager.refuse(state, "[ERR] Node %s is not empty! Reshard data away and try again.", own.address) end
  put(state, ">>> Sending CLUSTER FORGET messages to the cluster...\n")
  for _, each in ipairs(state.members) do
    if each.follows == id then
      local primary = loneliest(state)
      put(state, ">>> %s as replica of %s\n", each.address, primary.address)
      try(state, each, "CLUSTER REPLICATE " .. primary.id)
    end
    if each ~= own then try(state, each, "CLUSTER FORGET " .. id) end
  end
  put(state, ">>> Sending CLUSTER RESET SOFT to the deleted node.\n")
  try(state, own, "CLUSTER RESET SOFT")
  return node
end

-- c:del_node(node): the others forget it, and it forgets them
function cluster_methods.del_node(self, node, options)
  local nodes = nodes_of(self, "del_node")
  host_of(node, "del_node: the node")
  options = options or {}
  manager.check_options(options, {}, "del_node")
  local place
  for i, each in ipairs(nodes) do
    if each == node then place = i end
  end
  if not place then fail("del_node: %s is no member", node.name) end
  return manager.operate("del_node", options, function(state)
    delete(state, nodes, node)
    table.remove(nodes, place)
    members[self].names[node.name] = nil
    tell_member(self, node, false)
    return node
  end)
end
end)()
