-- The nodes, clients, clusters and zones of a run, and the lookups that all modules share. A host is the machine of a node or a client.
local core = require "core"
local errors, object = require "base.errors", require "base.object"
local suggestions, tables = require "base.suggestions", require "base.tables"
local fail, shown, format = errors.fail, errors.shown, string.format

local registry = {}
registry.node_hosts = {} -- node -> host number
registry.client_hosts = {} -- client -> host number
registry.real_programs = {} -- host number of a simulated client that stands for real clients -> the name of their program; "" means all programs
registry.by_host = {} -- host number -> node or client
registry.fields = {} -- node -> its readable fields: name, zone, ip, port
registry.expected_status = {} -- host number -> the state in which the scenario left its process
registry.files = { conf = {}, others = {}, profile = {} } -- by host number: redis.conf, the files that it may include, the profile
registry.taken_ips = {}
registry.published = {} -- "ip:port" that a container publishes (see publish()) -> the node behind it
registry.node_count = 0
registry.host_count = 0 -- nodes and clients
registry.zone_names = {} -- in the order of their first use
registry.zone_lists = {} -- list of nodes that c:zone(name) returned -> { name, count }; a network fault that gets such a list applies to the whole zone
registry.members = {} -- cluster -> { nodes = list, names = name -> node, replicas = the default number per primary for c:create() }
registry.cluster_count = 0
registry.first_cluster = nil -- the scenario's first cluster, on which drills and interactive commands act
registry.placement = nil -- { nodes, plan } of the first cluster that was formed with one replica for each primary
registry.is_atomic = {} ---@type table<Node, boolean> the option `atomic` of the cluster with which a node has started
---The primaries of a twin, for drills/fit.lua. `bytes` is the data that is not known slot by slot, or nil if its size is unknown too.
---@type { node: Node, shard: table<Node, true>, slots: integer[], count: integer, bytes: integer? }[]
registry.twin_primaries = {}
registry.has_placeholders = false -- true if a cluster has started with keys of a given size
registry.is_sampling = false -- true while heartbeats or load are recorded for a figure; the terminal then records no keys, which would end that

registry.Cluster = object.class("cluster")

registry.Node = object.class("node")
local node_methods = registry.Node.methods
registry.Node.__tostring = function(self) return registry.fields[self].name end

---Replaces the placeholder c.NODE in the example of an error message with an expression for this node.
---@param example string
---@param node Node
---@return string
local function for_node(example, node)
  local name, first = registry.fields[node].name, registry.members[registry.first_cluster]
  return (example:gsub("c%.NODE", format(first and first.names[name] == node and "c.%s" or "find(\"%s\")", name)))
end

local function fail_unknown_field(self, key)
  local names = tables.names_of(node_methods)
  for _, name in ipairs(tables.names_of(registry.fields[self])) do names[#names + 1] = name end
  fail("a node has no %s%s", shown(key), for_node(suggestions.hint("node", key, names), self))
end
-- Looks up a method or field of a node. It must not assign to a table or an upvalue, because wait_until skips needless calls only of
-- conditions without side effects (lua/host/poll.h).
registry.Node.__index = function(self, key) return node_methods[key] or registry.fields[self][key] or fail_unknown_field(self, key) end

---@param value any
---@return boolean
function registry.is_node(value) return registry.node_hosts[value] ~= nil end

---@param value any
---@return integer? host
function registry.host_named(value)
  for host = 0, type(value) == "string" and registry.host_count - 1 or -1 do
    if registry.by_host[host].name == value then return host end
  end
end

---Checks that an argument is a node.
---@param value any
---@param what string
---@return integer host
function registry.host_of(value, what)
  local host = registry.node_hosts[value]
  if not host then
    if registry.host_named(value) then fail("%s must be a node, not %s; write find(%s) for that node", what, shown(value), shown(value)) end
    fail("%s must be a node such as c.n1, not %s", what, shown(value))
  end
  return host
end

---Checks that a method was called on a node.
---@param self any
---@param method string
---@return integer host
function registry.self_host(self, method)
  local host = registry.node_hosts[self]
  if not host then fail("call %s with a colon, as in c.NODE:%s()", method, method) end
  return host
end

---Checks that a method was called on a cluster.
---@param self any
---@param method string
---@return Node[]
function registry.nodes_of(self, method)
  local own = registry.members[self]
  if not own then fail("call %s with a colon, as in c:%s()", method, method) end
  return own.nodes
end

---Returns the host numbers of this cluster's nodes, to restrict a query of the simulator. If the run has only one cluster, it returns nil,
---which means all hosts.
---@param self any
---@param method string
---@return integer[]? hosts
function registry.scope(self, method)
  local nodes = registry.nodes_of(self, method)
  return registry.cluster_count > 1 and core.hosts_of(nodes, registry.node_hosts) or nil
end

---@param name string
function registry.add_zone(name)
  if not tables.index_of(registry.zone_names, name) then registry.zone_names[#registry.zone_names + 1] = name end
end

---@param prefix string
---@return string
function registry.unique_name(prefix)
  local name, number = prefix, 1
  while registry.host_named(name) do name, number = prefix .. number + 1, number + 1 end
  return name
end

---Reserves the first free address from `ip` on.
---@param ip integer
---@return integer
function registry.take_ip(ip)
  while registry.taken_ips[registry.ip_text(ip)] do ip = ip + 1 end
  registry.taken_ips[registry.ip_text(ip)] = true
  return ip
end

---@param ip integer|string An IPv4 address as a number, or an IPv6 address
---@return string
function registry.ip_text(ip)
  if type(ip) == "string" then return ip end
  return format("%d.%d.%d.%d", ip >> 24 & 255, ip >> 16 & 255, ip >> 8 & 255, ip & 255)
end

return registry
