-- This module creates a cluster, and adds and removes nodes, as redis-cli --cluster does (docs/protocol.md §9.11 and §9.12).
local core = require "core"
local check, duration, errors = require "base.check", require "base.duration", require "base.errors"
local resp, scheduler, tables = require "base.resp", require "base.scheduler", require "base.tables"
local clusters, credentials = require "hosts.clusters", require "hosts.credentials"
local servers, registry = require "hosts.nodes", require "hosts.registry"
local admin, operation = require "admin.cli", require "admin.operation"
local fail, format, put, ask, try = errors.fail, string.format, operation.put, admin.ask, admin.try
local cluster_methods = operation.methods

local membership = {}
membership.ADDING, membership.REMOVING = ">>> Adding node %s to cluster %s\n", ">>> Removing node %s from cluster %s\n"
local JOIN_TIMEOUT = 600 * duration.SECOND -- redis-cli has no timeout

local function must_be_empty(state, member)
  local info = try(state, member, "INFO")
  local known = not info:find("\ndb0:", 1, true) and try(state, member, "CLUSTER INFO"):match "cluster_known_nodes:(%d+)"
  if known == "1" then return end
  operation.abort(state, "[ERR] Node %s is not empty. Either the node already knows other nodes (check with CLUSTER NODES) or contains some " ..
    "key in database 0.", member.address)
end

---Connects to a node that is to join a cluster, and ends the operation unless that node is empty.
---@param state table
---@param node Node
---@param is_added boolean?
---@return table member
function membership.load_empty(state, node, is_added)
  local member = admin.connect(state, node)
  local _, err, unreachable = ask(state, member, "INFO")
  if unreachable then
    admin.print_refusal(state, member)
    if is_added and state.console then operation.put_error(state, "[ERR] Sorry, can't connect to node %s", member.address) end
    admin.stop(member, err, "INFO")
  end
  local command = err and "INFO" or "CLUSTER NODES"
  if not err then _, err = admin.load_member(state, member) end
  if err then
    operation.put_error(state, "[ERR] Node %s %s", member.address, err)
    admin.stop(member, err, command)
  end
  must_be_empty(state, member)
  return member
end

local function meet_first(state, member)
  local first = state.members[1]
  try(state, member, format("CLUSTER MEET %s %d%s", first.node.ip, first.node.port, state.console and " " .. first.bus_port or ""))
end

-- Prints which cluster bus links the nodes report as down.
local function print_links(state)
  local silent, names = {}, {}
  for _, member in ipairs(state.members) do
    for line in try(state, member, "CLUSTER NODES"):gmatch "[^\n]+" do
      local address, flags, link = line:match "^%S+ (%S+) (%S+) %S+ %S+ %S+ %S+ (%S+)"
      if not flags:find "myself" and (link == "disconnected" or flags:find "handshake") then
        if not silent[address] then silent[address], names[#names + 1] = {}, address end
        silent[address][#silent[address] + 1] = "   " .. member.address .. "\n"
      end
    end
  end
  if #names == 0 then return end
  put(state, "\nWarning: %d node(s) may be unreachable\n", #names)
  for _, address in ipairs(names) do
    put(state, " - The port %s of node %s may be unreachable from:\n%sCluster bus ports must be reachable by every node.\n" ..
      "Remember that cluster bus ports are different from standard instance ports.\n", address:match "@(%d+)", address:match "^([^@]*):",
      table.concat(silent[address]))
  end
end

local function wait_for_join(state)
  local start, turns = core.now(), 0
  core.sleep(duration.SECOND)
  put(state, "Waiting for the cluster to join\n")
  while not admin.agree(state) do
    put(state, ".")
    core.sleep(duration.SECOND)
    turns = turns + 1
    if turns > 20 + 0.15 * #state.members // 1 then
      print_links(state)
      turns = 0
    end
    if core.now() - start > JOIN_TIMEOUT then operation.stop("the nodes do not agree after 10 min; check that they can reach each other") end
  end
  put(state, "\n")
end

-- Waits until all nodes know each other. redis-cli itself waits only until they agree about the slots.
local function await_known(state, nodes)
  local function is_behind(node) return core.known(registry.node_hosts[node]) < #nodes end
  if scheduler.wait_until(function() return not tables.find(nodes, is_behind) end, duration.from_ns(JOIN_TIMEOUT)) then return end
  core.warn(state.line, state.method .. " is incomplete", "the nodes do not all know each other after 10 min")
end

---Prints the slots and replicas that --cluster create plans. Like redis-cli, it lists the replicas in node order, but with the first one moved to the
---end.
---@param state table
---@param plan table[]
---@param replicas integer?
function membership.print_allocation(state, plan, replicas)
  local primaries, rest, given = {}, {}, {}
  put(state, ">>> Performing hash slots allocation on %d %s...\n", #plan, state.is_valkey and "node(s)" or "nodes")
  for i, part in ipairs(plan) do table.insert(part.first and primaries or rest, i) end
  if state.console then tables.sort(primaries, function(a, b) return plan[a].first < plan[b].first end) end
  for rank, i in ipairs(primaries) do put(state, "Master[%d] -> Slots %d - %d\n", rank - 1, plan[i].first, plan[i].last) end
  if rest[1] then table.insert(rest, table.remove(rest, 1)) end
  local even = replicas or #rest // #primaries
  for round = 1, 2 do -- round 1 prints an equal number of replicas for each primary, round 2 the extra ones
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

---@param state table
---@param plan table[]
function membership.print_members(state, plan)
  for i, part in ipairs(plan) do
    local member = state.members[i]
    if part.first then
      member.ranges, member.slots = { { part.first, part.last } }, part.last - part.first + 1
      put(state, admin.member_text(member))
    else
      put(state, "S: %s %s\n   replicates %s\n", member.id, member.address, state.members[part.primary].id)
    end
  end
end

---Forms a cluster from the connected nodes: assigns the planned slots, epochs and replicas, sends CLUSTER MEET, and runs --cluster check.
---@param state table
---@param plan table[]
function membership.form(state, plan)
  local all = state.members
  operation.begin(state)
  for i, part in ipairs(plan) do
    -- An error of CLUSTER REPLICATE is ignored: a new node does not know its primary yet, so the command is sent again after CLUSTER MEET.
    if part.first then try(state, all[i], "CLUSTER ADDSLOTS " .. core.slots_between(part.first, part.last))
    else ask(state, all[i], "CLUSTER REPLICATE " .. all[part.primary].id) end
  end
  put(state, ">>> Nodes configuration updated\n>>> Assign a different config epoch to each node\n")
  -- Errors are ignored, because a node that was in an earlier cluster refuses the command and keeps its epoch.
  for i, part in ipairs(plan) do ask(state, all[i], format("CLUSTER SET-CONFIG-EPOCH %d", part.epoch)) end
  put(state, ">>> Sending CLUSTER MEET messages to join the cluster\n")
  for i = 2, #all do meet_first(state, all[i]) end
  wait_for_join(state)
  for i, part in ipairs(plan) do
    if part.primary then try(state, all[i], "CLUSTER REPLICATE " .. all[part.primary].id) end
  end
  admin.load_from(state, all[1])
  admin.check(state)
end

local function create(state, nodes, plan)
  state.members = {}
  for i, each in ipairs(nodes) do state.members[i] = membership.load_empty(state, each) end
  membership.print_allocation(state, plan)
  membership.print_members(state, plan)
  membership.form(state, plan)
  await_known(state, nodes)
  return true
end

---@param self Cluster
---@param options CreateOptions?
---@return true|Operation|nil result
---@return string? error
---@return string? output
function cluster_methods.create(self, options)
  local nodes = registry.nodes_of(self, "create")
  options = operation.check_options(options or {}, { replicas = "number" }, "create")
  local replicas = check.integer(options.replicas or registry.members[self].replicas, 0, 20, "create: replicas")
  if registry.members[self].formed then
    if replicas == registry.members[self].replicas then return end -- the cluster started as requested (option `formed`), so create() has nothing to do
    fail("create: the cluster is already formed, with %d replicas per primary", registry.members[self].replicas)
  end
  local plan = clusters.plan(nodes, replicas, "create")
  local done, err, text = operation.run("create", options, function(state)
    state.raises = not options.background
    return create(state, nodes, plan)
  end)
  if not done then fail("create: %s", err) end
  return done, err, text
end

local function with_fewest_replicas(state)
  local best
  for _, member in ipairs(admin.primaries(state)) do
    if not best or member.replicas < best.replicas then best = member end
  end
  return best
end

-- Copies the cluster's functions to a new primary; a replica gets them by replication.
local function send_functions(state, member)
  put(state, ">>> Getting functions from cluster\n")
  local functions = try(state, state.members[1], "FUNCTION DUMP")
  put(state, ">>> Send FUNCTION LIST to %s to verify there is no functions in it\n", member.address)
  if #try(state, member, "FUNCTION LIST") > 0 then
    operation.abort(state, ">>> New node already contains functions and can not be added to the cluster. Use FUNCTION FLUSH and try again.")
  end
  put(state, ">>> Send FUNCTION RESTORE to %s\n", member.address)
  try(state, member, "FUNCTION RESTORE " .. resp.quoted(functions))
end

local function primary_for(state, wanted)
  if wanted == true then
    local member = with_fewest_replicas(state)
    put(state, "Automatically selected master %s\n", member.address)
    return member
  end
  return admin.member_with(state, wanted:lower()) or operation.abort(state, "[ERR] No such master ID %s", wanted)
end

---Updates the scenario's list of the nodes of a cluster. A removed node keeps its name, such as c.n2.
---@param cluster Cluster
---@param node Node
---@param is_member boolean
function membership.set_listed(cluster, node, is_member)
  local own = registry.members[cluster]
  if is_member == (tables.index_of(own.nodes, node) ~= nil) then return end
  if is_member then own.nodes[#own.nodes + 1] = node else tables.remove(own.nodes, node) end
  own.names[node.name] = node
  clusters.set_member(cluster, node, is_member)
end

---Adds a node to the cluster to which the operation is connected, as --cluster add-node does.
---@param state table
---@param node Node
---@param replica_of string|boolean|nil the ID of its primary, or true for the one with the fewest replicas
function membership.add(state, node, replica_of)
  local primary = replica_of and primary_for(state, replica_of)
  local member = membership.load_empty(state, node, true)
  operation.begin(state)
  state.members[#state.members + 1] = member
  if not primary then send_functions(state, member) end
  put(state, ">>> Send CLUSTER MEET to node %s to make it join the cluster.\n", member.address)
  meet_first(state, member)
  if primary then
    wait_for_join(state)
    put(state, ">>> Configure node as replica of %s.\n", primary.address)
    try(state, member, "CLUSTER REPLICATE " .. primary.id)
    local advice = state.console and "" or credentials.replication_advice(node, primary.node)
    if advice ~= "" then core.warn(state.line, format("%s cannot replicate %s", node, primary.node), advice:sub(3)) end
  end
  put(state, "[OK] New node added correctly.\n")
end

---@param self Cluster
---@param node (Node|AddNodeOptions)? By default a new node like the others
---@param options AddNodeOptions?
---@return Node|Operation|nil result
---@return string? error
---@return string? output
function cluster_methods.add_node(self, node, options)
  local nodes = registry.nodes_of(self, "add_node")
  if options == nil and (node == nil or type(node) == "table" and not core.meta(node)) then
    node, options = nil, node --[[@as AddNodeOptions?]]
  else
    registry.host_of(node, "add_node: the node")
  end
  options = operation.check_options(options or {}, { replica_of = "any" }, "add_node")
  if options.replica_of and options.replica_of ~= true then registry.host_of(options.replica_of, "add_node: replica_of") end
  node = node --[[@as Node?]] or require("admin.replace").new_node(nodes[1], "", "add_node") -- loaded late, as most runs do not need it
  if tables.index_of(nodes, node) then fail("add_node: %s is already a member of the cluster", node.name) end
  servers.check_default_profile(node)
  return operation.run("add_node", options, function(state)
    local primary = options.replica_of
    operation.involve(state, { changed = node, primary = primary ~= true and primary or nil })
    put(state, membership.ADDING, admin.address(state, node), admin.address(state, nodes[1]))
    admin.load_healthy(state, nodes)
    membership.add(state, node, primary == true or primary and tostring(primary:id()))
    membership.set_listed(self, node, true)
    await_known(state, nodes)
    return node
  end)
end

---Removes a node from the cluster, as --cluster del-node does. valkey-cli also removes a node that is unreachable.
---@param state table
---@param id string
---@return Node?
function membership.delete(state, id)
  local absent = tables.find(state.skipped, function(each) return each.id == id end)
  local skipped = state.is_valkey and absent
  local member = admin.member_with(state, id) or skipped
  if not member and absent and absent.failure and not state.console then
    operation.put_error(state, "[ERR] No such node ID %s", id)
    operation.stop(format("%s; redis-cli then says \"No such node ID %s\"", absent.failure, id))
  end
  member = member or operation.abort(state, "[ERR] No such node ID %s", id)
  if member.slots > 0 then operation.abort(state, "[ERR] Node %s is not empty! Reshard data away and try again.", member.address) end
  operation.begin(state)
  put(state, ">>> Sending CLUSTER FORGET messages to the cluster...\n")
  for _, each in ipairs(state.members) do
    if each.follows == id then
      local primary = with_fewest_replicas(state) or operation.abort(state, "[ERR] No reachable master for %s", each.address)
      put(state, ">>> %s as replica of %s\n", each.address, primary.address)
      try(state, each, "CLUSTER REPLICATE " .. primary.id)
    end
    if each ~= member then try(state, each, "CLUSTER FORGET " .. id) end
  end
  for _, each in ipairs(state.is_valkey and state.skipped or {}) do
    if each ~= member then
      put(state, ">>> Skipping unreachable node %s. It may need manual reconfiguration when it comes back online.\n", each.address)
    end
  end
  if skipped then
    put(state, ">>> WARNING: Could not connect to node %s, unable to send CLUSTER RESET.\n", member.address)
  else
    put(state, ">>> Sending CLUSTER RESET SOFT to the deleted node.\n")
    try(state, member, "CLUSTER RESET SOFT")
  end
  if state.is_valkey then put(state, "[OK] Node %s removed from the cluster.\n", id) end
  return member.node
end

---@param self Cluster
---@param node Node
---@param options OperationOptions?
---@return Node|Operation|nil result
---@return string? error
---@return string? output
function cluster_methods.del_node(self, node, options)
  local nodes = registry.nodes_of(self, "del_node")
  registry.host_of(node, "del_node: the node")
  options = operation.check_options(options or {}, {}, "del_node")
  if not tables.index_of(nodes, node) then fail("del_node: %s is not a member of the cluster", node.name) end
  return operation.run("del_node", options, function(state)
    local id, entry = node:id(), admin.first_running(nodes, node) or node
    state.is_valkey = entry:version():find "^valkey" ~= nil
    operation.involve(state, { changed = node })
    put(state, membership.REMOVING, id, admin.address(state, entry))
    admin.load(state, nodes, node)
    membership.delete(state, id)
    membership.set_listed(self, node, false)
    registry.members[self].names[node.name] = nil
    return node
  end)
end

return membership
