-- redis-cli --cluster create, add-node and del-node. Each returns whether its exit status is 0.
local core = require "core"
local tables = require "base.tables"
local registry = require "hosts.registry"
local admin, membership, operation = require "admin.cli", require "admin.membership", require "admin.operation"
local consoles = require "terminal.tool_console"
local put = operation.put

local tool_nodes = {}
local AFFINITY_LINES = { -- indexed by the enum Affinity (sim/plan/create_steps.h)
  [0] = "[OK] Perfect anti-affinity obtained!\n",
  "[WARNING] Some slaves of the same master are in the same host\n",
  "[WARNING] Some slaves are in the same host as their master\n",
}

-- Adds `node` to, or removes it from, each cluster object of the scenario that contains the node to which redis-cli first connected.
local function set_listed(state, node, is_member)
  for cluster, own in pairs(registry.members) do
    if tables.index_of(own.nodes, state.members[1].node) then membership.set_listed(cluster, node, is_member) end
  end
end

local function accepts_size(state, arguments, replicas)
  local count = #state.members
  local primaries = count // (replicas + 1)
  if primaries >= 3 then return true end
  if not state.is_valkey then
    operation.abort(state, "*** ERROR: Invalid configuration for cluster creation.\n*** Redis Cluster requires at least 3 master nodes.\n" ..
      "*** This is not possible with %d nodes and %d replicas per node.\n*** At least %d nodes are required.", count, replicas,
      3 * (replicas + 1))
  end
  put(state, "Requested to create a cluster with %d primaries and %d replicas per primary.\n", primaries, replicas)
  local question = "Valkey cluster requires at least 3 primary nodes for automatic failover. Are you sure?"
  if not arguments.yes and not state.console.confirm(question) then return false end
  if primaries == 0 then state.console.decline("A cluster needs a primary; list more nodes, or reduce --cluster-replicas.") end
  return true
end

-- The tools of releases up to 7.2 take no single address. The tool has the node's release, unless it is valkey-cli and the node runs Redis.
local function needs_two_addresses(state, node)
  return node:version():find(state.is_valkey and "^valkey%-7%.2$" or "%-7%.[02]$") ~= nil
end

local function propose(state, replicas)
  local ips = tables.map(state.members, function(member) return (core.ip(registry.node_hosts[member.node])) end)
  local draft, draft_affinity, plan, affinity = core.plan_steps(ips, replicas)
  membership.print_allocation(state, draft, replicas)
  if draft_affinity > 0 then
    put(state, state.console.worded(">>> Trying to optimize slaves allocation for anti-affinity\n" .. AFFINITY_LINES[affinity]))
  end
  membership.print_members(state, plan)
  return plan
end

---@param state table
---@param arguments table
---@return boolean
function tool_nodes.create(state, arguments)
  local console, replicas, nodes = state.console, arguments.replicas or 0, {}
  if replicas < 0 then console.decline("--cluster-replicas is %d; it must be 0 or more.", replicas) end
  state.members = {}
  for i, address in ipairs(arguments.operands) do
    local node = consoles.node_at(state, address, "Invalid address format: " .. address)
    if tables.index_of(nodes, node) then console.decline("%s is listed twice; list each node once.", address) end
    if #arguments.operands == 1 and registry.is_node(node) and needs_two_addresses(state, node) then console.reject(consoles.WRONG_COUNT) end
    if i == 1 then console.announce(node) end
    nodes[i], state.members[i] = node, membership.load_empty(state, node)
  end
  if not accepts_size(state, arguments, replicas) then return false end
  local plan = propose(state, replicas)
  if not arguments.yes and not console.confirm "Can I set the above configuration?" then return true end
  membership.form(state, plan)
  for _, node in ipairs(nodes) do set_listed(state, node, true) end
  return true
end

---@param state table
---@param arguments table
---@return boolean
function tool_nodes.add(state, arguments)
  local node, entry = consoles.node_at(state, arguments.operands[1]), consoles.node_at(state, arguments.operands[2])
  put(state, membership.ADDING, admin.address(state, node), admin.address(state, entry))
  consoles.load(state, arguments.operands[2])
  if not admin.check(state) then return false end
  membership.add(state, node, arguments.as_replica and (arguments.primary_id or true))
  set_listed(state, node, true)
  return true
end

---@param state table
---@param arguments table
---@return boolean
function tool_nodes.delete(state, arguments)
  local address, id = table.unpack(arguments.operands)
  put(state, membership.REMOVING, id, admin.address(state, consoles.node_at(state, address)))
  consoles.load(state, address)
  local node = membership.delete(state, id:lower())
  if node then set_listed(state, node, false) end
  return true
end

return tool_nodes
