-- Clusters: several nodes under one name, and what redis-cli --cluster create does.

local Cluster = { __name = "cluster", __metatable = "cluster" }
local cluster_methods = {}

Cluster.__tostring = function() return "cluster" end
Cluster.__concat = function(a, b) return tostring(a) .. tostring(b) end
Cluster.__len = function(self) return #members[self].nodes end
Cluster.__newindex = function(_, key) fail("the cluster's %s cannot be set", shown(key)) end
Cluster.__index = function(self, key)
  local method = cluster_methods[key]
  if method ~= nil then return method end
  local own = members[self]
  if key == 0 then fail("the cluster has no [0]: its first node is c[1]") end
  if type(key) == "number" then return own.nodes[key] end
  if own.names[key] then return own.names[key] end
  if key == "nodes" then return { unpack(own.nodes) } end
  for host = 0, machine_count - 1 do -- made by node {}, and perhaps known to all by MEET
    if by_host[host].name == key and host_numbers[by_host[host]] then
      fail("the cluster has no %s: it was made on its own; c:add_node(find %s) makes it a member, and find %s is the node", shown(key), shown(key), shown(key))
    end
  end
  local names = names_of(cluster_methods)
  for _, each in ipairs(own.nodes) do names[#names + 1] = each.name end
  fail("the cluster has no %s%s", shown(key), better("cluster", key, names))
end

local function nodes_of(self, method)
  local own = self ~= nil and members[self]
  if not own then fail("call %s with a colon, as in c:%s()", method, method) end
  return own.nodes
end

-- Making --------------------------------------------------------------------------------------------------------

local cluster_options = { primaries = "number", replicas = "number", zones = "any", link = "table", zone_link = "table",
  name = "string", prefix = "string", conf = "string", files = "table", nodes = "table", formed = "boolean", machine = "table", ip = "string", profile = "string" }
local zone_names = {} -- every zone that was named so far, in order
local zone_lists = {} -- what c:zone(name) returned -> { name =, count = }: as a side of a fault it is the whole zone

local function add_zone(name)
  for _, known in ipairs(zone_names) do
    if known == name then return end
  end
  zone_names[#zone_names + 1] = name
end

-- The names of the zones; as many names as nodes: one for each node.
local function zones_of(zones, count)
  local list = {}
  if type(zones) == "number" then
    for i = 1, whole(zones, 1, 200, "cluster: zones") do list[i] = "zone " .. i end
  elseif type(zones) == "table" and #zones > 0 then
    for i, name in ipairs(zones) do
      if type(name) ~= "string" or name == "" then fail("cluster: zone %d must be a name, not %s", i, shown(name)) end
      for j = 1, #zones ~= count and i - 1 or 0 do
        if zones[j] == name then
          fail("cluster: zone %s is there twice; name each zone once, or one for each of the %d nodes", shown(name), count)
        end
      end
      list[i] = name
    end
  elseif zones ~= nil then
    fail("cluster: zones must be a number or a list of names, not %s", shown(zones))
  end
  for _, name in ipairs(list) do add_zone(name) end
  return #list > 0 and list or { "" }
end

local function set_links(options)
  if options.link then core.net_profile(profile_of(options.link, "link", 50000, 50000)) end
  if not options.zone_link then return end
  if #zone_names < 2 then fail("cluster: zone_link wants at least two zones, as in zones = 3") end
  local latency, jitter, rate, loss = profile_of(options.zone_link, "zone_link", 500000, 100000)
  for i = 1, #zone_names do
    for j = i + 1, #zone_names do core.zone_profile(zone_names[i], zone_names[j], latency, jitter, rate, loss) end
  end
end

-- Several clusters in one script are apart: what is asked of one is asked of its nodes and of those whom they know. A script
-- with one cluster means everybody.
local clusters_made = 0
local function scope(self, method)
  local hosts = {}
  for i, each in ipairs(nodes_of(self, method)) do hosts[i] = host_numbers[each] end
  return clusters_made > 1 and hosts or nil
end

-- Lines given by hand call the first cluster by the script's own word for it, and its nodes c.n1.
local first_cluster
local paid_for = {} -- cluster -> all nodes that are or were its members, in order
local function tell_member(self, each, is_member)
  local nodes = paid_for[self] or {}
  paid_for[self] = nodes
  if is_member and not nodes[each] then nodes[#nodes + 1], nodes[each] = each, true end
  if self == first_cluster then core.belongs(host_numbers[each], is_member) end
end

---Warns when a node was made without a profile, and the only cluster of the run has another one.
---@param node table
function default_profile.check(node)
  local line, version, other = default_profile.lines[node], node:version(), nil
  if not line or clusters_made ~= 1 or host_files.profile[host_numbers[node]] then return end
  for _, member in ipairs(members[first_cluster].nodes) do
    if member ~= node and not default_profile.lines[member] then
      if member:version() == version then return end
      other = other or member:version()
    end
  end
  if not other then return end
  core.warn(line, format("%s has the profile %s, but the cluster has %s", node, version, other),
    format("write node { profile = \"%s\" }, or profile = \"%s\" if the difference is intended", other, version))
end

-- A handle for a list of nodes.
local function new_cluster(nodes, replicas, formed)
  local self = new_handle(Cluster)
  local names = {}
  if not first_cluster then
    first_cluster = self
    core.first_cluster(self)
  end
  for _, each in ipairs(nodes) do
    names[each.name] = each
    tell_member(self, each, true)
  end
  members[self] = { nodes = nodes, names = names, replicas = replicas, formed = formed }
  return self
end

local function check_cluster_options(options)
  if type(options) ~= "table" or meta_of(options) then
    fail("cluster wants a table, as in cluster { primaries = 3, replicas = 1 }, not %s", shown(options))
  end
  if options[1] ~= nil or type(options.nodes) == "number" then
    fail("cluster wants its numbers by name, as in cluster { primaries = 3, replicas = 1 }: six nodes")
  end
  for name, want in pairs(cluster_options) do
    if options[name] ~= nil and want ~= "any" and type(options[name]) ~= want then
      fail("cluster: %s must be a %s, not %s", name, want == "string" and "text" or want, shown(options[name]))
    end
  end
end

-- "n1", "n2", ... of all nodes; with a name of its own a cluster counts from 1.
local function name_of_next(options, index)
  if options.name then return options.name .. index end
  return (options.prefix or "n") .. (host_count + 1)
end

-- cluster { nodes = { a, b, c } }: nodes that exist already.
local function gather(options)
  check_options(options, { nodes = "table", replicas = "number" }, "cluster { nodes = ... }")
  local nodes, seen = {}, {}
  for i, each in ipairs(options.nodes) do
    host_of(each, "cluster: nodes, entry " .. i)
    if seen[each] then fail("cluster: %s is there twice", each.name) end
    nodes[i], seen[each] = each, true
  end
  if #nodes == 0 then fail("cluster: nodes is an empty list") end
  return new_cluster(nodes, whole(options.replicas or 0, 0, 20, "cluster: replicas"))
end

-- Who gets which slots, epoch and primary (protocol.md §9.11): a list in the order of the nodes.
local function plan_of(nodes, replicas, what)
  local ips = {}
  for i, each in ipairs(nodes) do ips[i] = (core.ip(host_numbers[each])) end
  local plan, wrong = core.plan(ips, replicas)
  if not plan then fail("%s: %s", what, wrong) end
  return plan
end

-- cluster { formed = true }: the nodes start as members of a cluster that has run for a long time.
local function form(nodes, replicas)
  local lines = {}
  for i, part in ipairs(plan_of(nodes, replicas, "cluster: formed")) do
    local role = part.first and format("slots %d %d", part.first, part.last)
    if part.primary then role = format("follows %d", host_numbers[nodes[part.primary]]) end
    lines[i] = format("%d %d %s", host_numbers[nodes[i]], part.epoch, role)
  end
  local wrong = core.form(concat(lines, "\n"))
  if wrong then fail("cluster: formed: %s", wrong) end
end

-- The nodes of a shard are in different zones. redis-cli gives the first primary the second node behind the primaries, and so on; the
-- first one is left for the end (give_replicas in sim/plan/plan_create.c). With a zone to spare n4 is apart from n1, too, for scripts
-- that choose the replicas themselves.
local function zone_place(index, primaries, replicas, zones)
  if index < primaries then return index end
  local turn = (index - primaries - 1) % (primaries * replicas)
  return turn // replicas + turn % replicas + (zones > replicas + 1 and 2 or 1)
end

function cluster(options)
  check_cluster_options(options)
  if options.nodes then return gather(options) end
  local primaries = whole(options.primaries or 3, 1, 1000, "cluster: primaries")
  local replicas = whole(options.replicas or 0, 0, 20, "cluster: replicas")
  local conf = conf_of(options, "cluster", cluster_options)
  local nodes, count = {}, primaries * (replicas + 1)
  if count > core.hosts_max - machine_count then fail("cluster: %d nodes are too many; there is room for %d", count, core.hosts_max - machine_count) end
  local zones = zones_of(options.zones, count)
  set_links(options)
  for i = 1, count do
    local zone = zones[zone_place(i - 1, primaries, replicas, #zones) % #zones + 1]
    if #zones == count then zone = zones[i] end -- a name for each node
    nodes[i] = add_host(name_of_next(options, i), zone, conf, count, "cluster", not options.formed, options.machine, core.place(options, i, "cluster"), options.profile)
    host_files.others[host_numbers[nodes[i]]] = options.files
  end
  if options.formed then form(nodes, replicas) end
  clusters_made = clusters_made + 1
  return new_cluster(nodes, replicas, options.formed)
end

-- Reading -------------------------------------------------------------------------------------------------------

function cluster_methods.owner(self, slot)
  if type(slot) == "string" then fail("owner wants a slot; that of a key is slot_of(%s)", shown(slot)) end
  local owner = core.owner(whole(slot, 0, 16383, "owner: the slot"), scope(self, "owner"))
  return owner and by_host[owner]
end
function cluster_methods.converged(self)
  return (core.converged(scope(self, "converged")))
end
function cluster_methods.disagreement(self)
  local converged, why = core.converged(scope(self, "disagreement"))
  return not converged and why or nil
end

local function chosen(self, method, keep)
  local list = {}
  for _, each in ipairs(nodes_of(self, method)) do
    if keep(each) then list[#list + 1] = each end
  end
  return list
end
function cluster_methods.primaries(self) return chosen(self, "primaries", function(each) return each:slots() > 0 end) end
function cluster_methods.replicas(self) return chosen(self, "replicas", function(each) return each:role() == "replica" end) end
function cluster_methods.running(self) return chosen(self, "running", function(each) return each:status() == "running" end) end
function cluster_methods.replicas_of(self, primary)
  nodes_of(self, "replicas_of")
  host_of(primary, "replicas_of: the primary")
  return chosen(self, "replicas_of", function(each) return each:primary() == primary end)
end
function cluster_methods.zone(self, name)
  if type(name) == "number" then name = "zone " .. name end -- as zones = 3 names them
  local list = chosen(self, "zone", function(each) return each.zone == name end)
  if #list == 0 then fail("no node is in zone %s%s", shown(name), hint(name, zone_names)) end
  zone_lists[list] = { name = name, count = #list }
  return list
end
-- What its machines have cost so far, and what they cost an hour now. One that has left costs as long as it has power.
function cluster_methods.cost(self)
  nodes_of(self, "cost")
  local so_far, hour = 0, 0
  for _, each in ipairs(paid_for[self]) do
    local _, _, _, _, _, price, spent, runs = core.machine(host_numbers[each])
    so_far, hour = so_far + spent, hour + (runs and price or 0)
  end
  return strict({ so_far = so_far / 1000000, hour = hour / 1000000 }, "a cost")
end
-- How many connections its nodes have opened to each other and keep.
function cluster_methods.links(self)
  local nodes, count = nodes_of(self, "links"), 0
  for _, each in ipairs(nodes) do
    for _, other in ipairs(nodes) do
      if each ~= other and core.connected(host_numbers[each], host_numbers[other]) then count = count + 1 end
    end
  end
  return count
end
-- How many running nodes say cluster_state:ok, and how many say fail.
function cluster_methods.states(self)
  local ok, failed = 0, 0
  for _, each in ipairs(nodes_of(self, "states")) do
    if each:status() == "running" then
      if each:state() == "ok" then ok = ok + 1 else failed = failed + 1 end
    end
  end
  return ok, failed
end
