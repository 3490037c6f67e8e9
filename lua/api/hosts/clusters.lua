-- This module creates the nodes of a cluster, and has the methods that read the cluster's actual state from the simulator.
local core = require "core"
local check, errors, object = require "base.check", require "base.errors", require "base.object"
local suggestions, tables = require "base.suggestions", require "base.tables"
local addresses, redis_conf, links = require "hosts.addresses", require "hosts.conf", require "hosts.links"
local key_counts, servers, registry = require "hosts.keys", require "hosts.nodes", require "hosts.registry"
local fail, shown, format, cluster_methods = errors.fail, errors.shown, string.format, registry.Cluster.methods

local clusters = {}

registry.Cluster.__len = function(self) return #registry.members[self].nodes end
local function fail_unknown_field(own, key)
  for host = 0, registry.host_count - 1 do -- for a better error message, look for a node of that name outside this cluster
    if registry.by_host[host].name == key and registry.node_hosts[registry.by_host[host]] then
      fail("the cluster has no %s: that node is not a member; add it with c:add_node(find %s), or refer to it as find %s", shown(key), shown(key), shown(key))
    end
  end
  local names = tables.names_of(cluster_methods)
  for _, each in ipairs(own.nodes) do names[#names + 1] = each.name end
  fail("the cluster has no %s%s", shown(key), suggestions.hint("cluster", key, names))
end
registry.Cluster.__index = function(self, key)
  local method = cluster_methods[key]
  if method ~= nil then return method end
  local own = registry.members[self]
  if key == 0 then fail("the cluster has no [0]: its first node is c[1]") end
  if type(key) == "number" then return own.nodes[key] end
  if own.names[key] then return own.names[key] end
  if key == "nodes" then return { table.unpack(own.nodes) } end
  fail_unknown_field(own, key)
end

local cluster_options = { primaries = "number", replicas = "number", zones = "any", link = "table", zone_link = "table",
  name = "string", prefix = "string", conf = "string", files = "table", nodes = "table", formed = "boolean", machine = "table", ip = "string", profile = "string",
  keys = "any", atomic = "boolean" }
-- Converts the option `zones` to a list of names. Names may repeat only if the list has one entry for each node.
local function zones_of(zones, count)
  local list = {}
  if type(zones) == "number" then
    for i = 1, check.integer(zones, 1, 200, "cluster: zones") do list[i] = "zone " .. i end
  elseif type(zones) == "table" and #zones > 0 then
    for i, name in ipairs(zones) do
      if type(name) ~= "string" or name == "" then fail("cluster: zone %d must be a name, not %s", i, shown(name)) end
      for j = 1, #zones ~= count and i - 1 or 0 do
        if zones[j] == name then
          fail("cluster: zone %s is listed twice; list each zone once, or one zone for each of the %d nodes", shown(name), count)
        end
      end
      list[i] = name
    end
  elseif zones ~= nil then
    fail("cluster: zones must be a number or a list of names, not %s", shown(zones))
  end
  for _, name in ipairs(list) do registry.add_zone(name) end
  return #list > 0 and list or { "" }
end

local paid_for = {} -- cluster -> all its current and former nodes, whose machines c:cost() adds up

---@param self Cluster
---@param each Node
---@param is_member boolean
function clusters.set_member(self, each, is_member)
  local nodes = paid_for[self] or {}
  paid_for[self] = nodes
  if is_member and not nodes[each] then nodes[#nodes + 1], nodes[each] = each, true end
  if self == registry.first_cluster then core.belongs(registry.node_hosts[each], is_member) end
end

---@param nodes Node[]
---@param replicas integer
---@param formed boolean?
---@return Cluster
function clusters.new(nodes, replicas, formed)
  local self = object.new(registry.Cluster)
  local names = {}
  if not registry.first_cluster then
    registry.first_cluster = self
    core.first_cluster(self)
  end
  for _, each in ipairs(nodes) do
    names[each.name] = each
    clusters.set_member(self, each, true)
  end
  registry.members[self] = { nodes = nodes, names = names, replicas = replicas, formed = formed }
  return self
end

local function check_cluster_options(options)
  check.table(options, "cluster", "cluster { primaries = 3, replicas = 1 }")
  if options[1] ~= nil or type(options.nodes) == "number" then
    fail("cluster expects named counts, as in cluster { primaries = 3, replicas = 1 } for six nodes")
  end
  check.types(options, cluster_options, "cluster")
  if options.keys ~= nil and (options.formed == false or options.nodes) then
    fail("cluster: with keys, new nodes start as a formed cluster; remove %s, or write the keys with a client", options.nodes and "nodes" or "formed = false")
  end
end

-- Returns the name of a cluster's next node. Nodes are numbered across the whole run, but from 1 in a cluster that has a name.
local function name_of_next(options, index)
  if options.name then return options.name .. index end
  return (options.prefix or "n") .. (registry.node_count + 1)
end

local function gather(options)
  check.options(options, { nodes = "table", replicas = "number" }, "cluster { nodes = ... }")
  local nodes, seen = {}, {}
  for i, each in ipairs(options.nodes) do
    registry.host_of(each, "cluster: nodes, entry " .. i)
    if seen[each] then fail("cluster: %s is listed twice", each.name) end
    nodes[i], seen[each] = each, true
  end
  if #nodes == 0 then fail("cluster: nodes is an empty list") end
  return clusters.new(nodes, check.integer(options.replicas or 0, 0, 20, "cluster: replicas"))
end

---Returns the slots, epoch and primary that redis-cli --cluster create would assign to each node (docs/protocol.md §9.11).
---@param nodes Node[]
---@param replicas integer
---@param what string
---@return table[]
function clusters.plan(nodes, replicas, what)
  local ips = {}
  for i, each in ipairs(nodes) do ips[i] = (core.ip(registry.node_hosts[each])) end
  local plan, err = core.plan(ips, replicas)
  if not plan then fail("%s: %s", what, err) end
  if replicas == 1 then registry.placement = registry.placement or { nodes = { table.unpack(nodes) }, plan = plan } end
  return plan
end

-- cluster { formed = true }: the nodes start as members of a converged cluster.
local function form(nodes, replicas, keys)
  local lines, names, slots = {}, {}, {}
  for i, part in ipairs(clusters.plan(nodes, replicas, "cluster: formed")) do
    local role = part.first and format("slots %d %d", part.first, part.last)
    if part.primary then role = format("follows %d", registry.node_hosts[nodes[part.primary]]) end
    lines[i] = format("%d %d %s", registry.node_hosts[nodes[i]], part.epoch, role)
    names[i], slots[i] = nodes[i].name, part.first and part.last - part.first + 1 or 0
  end
  for i, own in pairs(key_counts.plan_lines(key_counts.read(keys, names, slots))) do
    for _, line in ipairs(own) do lines[i] = format("%s\n%d %s", lines[i], registry.node_hosts[nodes[i]], line) end
  end
  local err = core.form(table.concat(lines, "\n"))
  if err then fail("cluster: formed: %s", err) end
end

-- Chooses the zone of node `index`, so that the nodes that redis-cli puts into one shard (sim/plan/plan_create.c) are in different zones. With more
-- zones than nodes per shard, the replicas are shifted by one more zone, so that a scenario that makes n4 a replica of n1 manually also spans two zones.
local function zone_place(index, primaries, replicas, zones)
  if index < primaries then return index end
  local turn = (index - primaries - 1) % (primaries * replicas)
  return turn // replicas + turn % replicas + (zones > replicas + 1 and 2 or 1)
end

---@param options ClusterOptions
---@return Cluster
function clusters.create(options)
  check_cluster_options(options)
  if options.nodes then return gather(options) end
  local primaries = check.integer(options.primaries or 3, 1, 1000, "cluster: primaries")
  local replicas = check.integer(options.replicas or 0, 0, 20, "cluster: replicas")
  local conf = redis_conf.from_options(options, "cluster", cluster_options)
  local formed = options.formed or options.keys ~= nil
  local nodes, count = {}, primaries * (replicas + 1)
  if count > core.hosts_max - registry.host_count then fail("cluster: cannot create %d nodes; at most %d more hosts are supported", count, core.hosts_max - registry.host_count) end
  local zones = zones_of(options.zones, count)
  links.configure(options)
  for i = 1, count do
    local zone = zones[zone_place(i - 1, primaries, replicas, #zones) % #zones + 1]
    if #zones == count then zone = zones[i] end -- the option `zones` lists a zone for each node
    nodes[i] = servers.add(name_of_next(options, i), zone, conf, count, "cluster", not formed, options.machine,
      addresses.on_shared_ip(options, i, "cluster", conf), options.profile)
    registry.files.others[registry.node_hosts[nodes[i]]] = options.files
  end
  if formed then form(nodes, replicas, options.keys) end
  registry.cluster_count = registry.cluster_count + 1
  return clusters.new(nodes, replicas, formed)
end

---@param self Cluster
---@param slot integer
---@return Node?
function cluster_methods.owner(self, slot)
  if type(slot) == "string" then fail("owner expects a slot number; for a key, use slot_of(%s)", shown(slot)) end
  local number, scope = check.integer(slot, 0, 16383, "owner: the slot"), registry.scope(self, "owner")
  local owner = (scope and core.owner_among or core.owner)(number, scope)
  return owner and registry.by_host[owner]
end

---@param self Cluster
---@return boolean
function cluster_methods.converged(self)
  return core.converged(registry.scope(self, "converged"))
end

---@param self Cluster
---@return string?
function cluster_methods.disagreement(self)
  return (core.disagreement(registry.scope(self, "disagreement")))
end

local function chosen(self, method, keep) return tables.filter(registry.nodes_of(self, method), keep) end
---@param self Cluster
---@return Node[]
function cluster_methods.primaries(self) return core.nodes_that(registry.nodes_of(self, "primaries"), registry.node_hosts, "own slots") end

---@param self Cluster
---@return Node[]
function cluster_methods.replicas(self) return core.nodes_that(registry.nodes_of(self, "replicas"), registry.node_hosts, "replicate") end

---@param self Cluster
---@return Node[]
function cluster_methods.running(self) return core.nodes_that(registry.nodes_of(self, "running"), registry.node_hosts, "run") end

---@param self Cluster
---@param primary Node
---@return Node[]
function cluster_methods.replicas_of(self, primary)
  registry.nodes_of(self, "replicas_of")
  registry.host_of(primary, "replicas_of: the primary")
  return chosen(self, "replicas_of", function(each) return each:primary() == primary end)
end

---@param self Cluster
---@param name string|integer
---@return Node[]
function cluster_methods.zone(self, name)
  if type(name) == "number" then name = "zone " .. name end -- cluster { zones = 3 } names its zones "zone 1" to "zone 3"
  local list = chosen(self, "zone", function(each) return each.zone == name end)
  if #list == 0 then fail("no node is in zone %s%s", shown(name), errors.hint(name, registry.zone_names)) end
  registry.zone_lists[list] = { name = name, count = #list }
  return list
end

---@param self Cluster
---@return Cost
function cluster_methods.cost(self)
  registry.nodes_of(self, "cost")
  local so_far, hour = 0, 0
  for _, each in ipairs(paid_for[self]) do
    local _, _, _, _, _, price, spent, runs = core.machine(registry.node_hosts[each])
    so_far, hour = so_far + spent, hour + (runs and price or 0)
  end
  return object.strict({ so_far = so_far / 1000000, hour = hour / 1000000 }, "the result of cost")
end

---@param self Cluster
---@return integer
function cluster_methods.links(self)
  local nodes, count = registry.nodes_of(self, "links"), 0
  for _, each in ipairs(nodes) do
    for _, other in ipairs(nodes) do
      if each ~= other and core.connected(registry.node_hosts[each], registry.node_hosts[other]) then count = count + 1 end
    end
  end
  return count
end

---@param self Cluster
---@return integer ok
---@return integer fail
function cluster_methods.states(self) return core.states(registry.nodes_of(self, "states"), registry.node_hosts) end

return clusters
