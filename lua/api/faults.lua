-- Network faults between two groups of hosts: partitions, degraded links and firewalls. Also published ports of containers.
local core = require "core"
local check, errors = require "base.check", require "base.errors"
local object, tables = require "base.object", require "base.tables"
local links, registry = require "hosts.links", require "hosts.registry"
local fail, shown = errors.fail, errors.shown

local faults = {}
local Fault = object.class("fault")
local fault_methods = Fault.methods
local INTERACTIVE = 1000000 -- network faults that the user makes in the window get IDs from here on (LINE_INTERACTIVE_FAULTS in C)
local HEALED_KEPT = 1000 -- older healed faults are forgotten, so that a served cluster can run for days
local made, made_count = {}, 0 -- the network faults that the scenario has created, by number
local active = {} -- the scenario's network faults that are not healed, in the order of creation
local healed, healed_count = {}, 0 -- a ring buffer of the most recently healed faults
local is_healed = {}
local rule_of = {}    -- fault object -> the number of its network rule in the simulator

-- Returns the host numbers of the nodes and clients in a zone, or nil if `name` names a host instead of a zone.
local function in_zone(name, what)
  local hosts, names = {}, {}
  for host = 0, registry.host_count - 1 do
    local zone = registry.by_host[host].zone
    if zone == name then hosts[#hosts + 1] = host end
    if zone ~= "" then names[#names + 1] = zone end
  end
  if #hosts == 0 and registry.host_named(name) then return nil end
  if #hosts == 0 then
    for host = 0, registry.host_count - 1 do names[#names + 1] = registry.by_host[host].name end
    fail("%s: unknown zone or node %s%s", what, shown(name), errors.hint(name, names))
  end
  return hosts
end

local function machine_of(value)
  if value == nil then return nil end
  return registry.node_hosts[value] or registry.client_hosts[value]
end
local function group_of(value, what)
  if machine_of(value) then return { machine_of(value) } end
  if type(value) == "string" then return in_zone(value, what) or { registry.host_named(value) } end
  local zone = registry.zone_lists[value]
  if zone and zone.count == #value then return in_zone(zone.name, what) end
  if registry.members[value] then value = registry.members[value].nodes end
  if type(value) ~= "table" or tables.creation_order[value] then
    fail("%s must be a node, a list of nodes such as { c.n1, c.n2 }, or a zone name, not %s", what, shown(value))
  end
  if #value == 0 then fail("%s is an empty list; it must have at least one node", what) end
  local hosts = {}
  for i, each in ipairs(value) do hosts[i] = machine_of(each) or registry.host_of(each, what .. ", entry " .. i) end
  return hosts
end

-- Returns all hosts except `hosts`: the other side of a network fault that names only one side. Real clients are left out, so that a partition
-- does not cut them off by default; only link() includes them, if it degrades the link of a node.
local function everybody_but(hosts, what)
  local listed, rest = {}, {}
  for _, host in ipairs(hosts) do listed[host] = true end
  for host = 0, registry.host_count - 1 do
    if not listed[host] and not registry.real_programs[host] then rest[#rest + 1] = host end
  end
  if what == "link" and core.has_real_clients() and registry.is_node(registry.by_host[hosts[1]]) then
    local all = registry.client_hosts[require("real_clients").real_clients()]
    if not listed[all] then rest[#rest + 1] = all end
  end
  if #rest == 0 then fail("%s: no host is left for the other side", what) end
  return rest
end

local function new_fault(number)
  if number >= INTERACTIVE then return faults.fault(number) end
  local fault = object.new(Fault)
  made[number], rule_of[fault], active[#active + 1], made_count = fault, number, fault, number
  return fault
end

local function add_fault(what, from, to, oneway, is_cut, ...)
  from = group_of(from, what .. ": the first side")
  to = to ~= nil and group_of(to, what .. ": the second side") or everybody_but(from, what)
  local sides = {}
  for _, host in ipairs(from) do sides[host] = true end
  for _, host in ipairs(to) do
    if sides[host] then fail("%s: %s is on both sides", what, registry.by_host[host].name) end
  end
  local number = core.user_fault() or made_count + 1
  core.rule_add(number, from, to, oneway, is_cut, ...)
  return new_fault(number)
end

---@param value any
---@return any is_side
local function is_side(value)
  if type(value) == "string" then return registry.host_named(value) or tables.index_of(registry.zone_names, value) end
  return machine_of(value) or registry.members[value] or type(value) == "table" and machine_of(rawget(value, 1))
end

---@param what "cut"|"one_way"
---@param ... Side? the two sides; an omitted second side is deliberate, but nil is usually a failed lookup
---@return Fault
local function add_partition(what, ...)
  local from, to = ...
  if is_side(select(3, ...)) then fail("%s takes two sides; write several nodes as a list, as in %s(c.NODE, { c.OTHER, c.THIRD })", what, what) end
  check.no_duration(what, "local partition = " .. what .. "(c.NODE, c.OTHER) wait \"5s\" partition:heal()", select(3, ...))
  local fault = add_fault(what, from, to, what == "one_way", true, 0, 0, 0, 0)
  if to == nil and select("#", ...) == 2 then require("mistakes").nil_side(what) end
  return fault
end

---@param ... Side?
---@return Fault
function faults.cut(...) return add_partition("cut", ...) end

---@param ... Side?
---@return Fault
function faults.one_way(...) return add_partition("one_way", ...) end

---@param nodes Side
---@return Fault
function faults.isolate(nodes, ...)
  if is_side(...) then fail "isolate takes one group of hosts; write isolate { c.NODE, c.OTHER }, or cut(c.NODE, c.OTHER) to separate the two" end
  check.no_duration("isolate", "local partition = isolate(c.NODE) wait \"5s\" partition:heal()", ...)
  return add_fault("isolate", nodes, nil, false, true, 0, 0, 0, 0)
end

local function servers_of(value, what)
  local hosts = group_of(value, what)
  local servers = tables.filter(hosts, function(host) return registry.is_node(registry.by_host[host]) end)
  if #servers == 0 then fail("%s: %s is a client and has no listening port", what, registry.by_host[hosts[1]].name) end
  return servers
end

-- Whether the firewall option `port` means the cluster bus port. The option is "bus", "client", or a number that is the bus port or the client port of all `hosts`.
local function is_bus(port, hosts)
  if port == "bus" or port == "client" then return port == "bus" end
  local clients, bus = true, true
  for _, host in ipairs(hosts) do
    local _, client_port, bus_port = core.ip(host)
    clients, bus = clients and port == client_port, bus and port == bus_port
  end
  if clients or bus then return bus end
  local _, client_port, bus_port = core.ip(hosts[1])
  fail("firewall: port must be \"bus\" or \"client\" (%s has %d for the bus and %d for clients), not %s", registry.by_host[hosts[1]].name, bus_port, client_port,
    shown(port))
end

---@param nodes Side
---@param options FirewallOptions
---@return Fault
function faults.firewall(nodes, options, ...)
  check.no_duration("firewall", "local rule = firewall(c.NODE, { port = \"bus\" }) wait \"5s\" rule:heal()", ...)
  if options == nil then fail("firewall expects the port to block, as in firewall(c.NODE, { port = \"bus\" }) or { port = \"client\" }") end
  check.options(options, { port = "any", from = "any", new_only = "boolean" }, "firewall")
  local to = servers_of(nodes, "firewall: the first side")
  local from = options.from ~= nil and group_of(options.from, "firewall: from") or nil
  local bus = is_bus(options.port, to)
  local number = core.user_fault() or made_count + 1
  core.firewall_add(number, from, to, bus, options.new_only == true)
  return new_fault(number)
end

---@param nodes Side
---@param options PublishOptions
function faults.publish(nodes, options)
  if options == nil then fail("publish expects the external address, as in publish(c, { ip = \"192.0.2.10\", port = 7001 })") end
  check.options(options, { ip = "string", port = "any", bus_port = "any", hairpin = "boolean" }, "publish")
  local hosts = group_of(nodes, "publish: the first side")
  local count = #tables.filter(hosts, function(host) return registry.is_node(registry.by_host[host]) end)
  local port = check.integer(options.port == nil and 7001 or options.port, 1, 65536 - count, "publish: port")
  if options.bus_port == nil and port + 10000 + count > 65536 then fail("publish: the bus ports (port + 10000) would exceed 65535; set bus_port") end
  local bus_port = options.bus_port ~= nil and check.integer(options.bus_port, 1, 65536 - count, "publish: bus_port") or port + 10000
  local next_one = 0
  for _, host in ipairs(hosts) do
    local is_server = registry.is_node(registry.by_host[host])
    local err = core.publish(host, options.ip or "", is_server and port + next_one or 0, is_server and bus_port + next_one or 0, options.hairpin ~= false)
    if err then fail("publish: %s", err) end
    if is_server then registry.published[options.ip .. ":" .. port + next_one] = registry.by_host[host] end
    next_one = is_server and next_one + 1 or next_one
  end
end

---@param from Side
---@param to Side?
---@param quality LinkOptions
---@return Fault
function faults.link(from, to, quality)
  if type(quality) ~= "table" or core.meta(quality) then
    fail("link expects network properties as its third argument, as in link(c.NODE, c.OTHER, { latency = \"80ms\" }), not %s", shown(quality))
  end
  local rest = {}
  for key, value in pairs(quality) do
    if key ~= "one_way" then rest[key] = value end
  end
  if quality.one_way ~= nil and type(quality.one_way) ~= "boolean" then fail("link: one_way must be true or false") end
  return add_fault("link", from, to, quality.one_way, false, links.properties(rest, "link", 0, 0))
end

---@param a string
---@param b string
---@param quality NetworkOptions
function faults.zone_link(a, b, quality)
  for _, zone in ipairs { a == nil and "" or a, b == nil and "" or b } do
    if not tables.index_of(registry.zone_names, zone) then fail("zone_link: unknown zone %s%s", shown(zone), errors.hint(zone, registry.zone_names)) end
  end
  if type(quality) ~= "table" then fail("zone_link expects network properties as its third argument, as in zone_link(\"a\", \"b\", { latency = \"30ms\" })") end
  core.zone_profile(a, b, links.properties(quality, "zone_link", 500000, 100000))
end

local function note_healed(fault)
  local index = tables.index_of(active, fault)
  is_healed[fault] = true
  if not index then return end
  table.remove(active, index)
  local place = healed_count % HEALED_KEPT + 1
  local old = healed[place]
  if old then made[rule_of[old]], rule_of[old], is_healed[old], tables.creation_order[old] = nil, nil, nil, nil end
  healed[place], healed_count = fault, healed_count + 1
end

---@param self Fault
function fault_methods.heal(self)
  local rule = rule_of[self]
  if not rule and core.meta(self) ~= Fault then fail("heal expects a fault, as in partition:heal(); heal() ends all faults") end
  if faults.is_healed(self) then fail("the fault is already healed") end
  if not core.is_acting() then note_healed(self) end
  core.rule_remove(rule) -- fails harmlessly if the user has already healed the fault in the window
end

---@param fault Fault?
function faults.heal(fault)
  if fault ~= nil then return fault_methods.heal(fault) end
  for _, each in ipairs(table.move(active, 1, #active, 1, {})) do each:heal() end
  for number = INTERACTIVE, (core.user_fault() or INTERACTIVE) - 1 do core.rule_remove(number) end -- only the user ends the user's faults
end

---@param fault Fault
---@return boolean
function faults.is_healed(fault) return is_healed[fault] or not rule_of[fault] end

---@param number integer
---@return Fault
function faults.fault(number)
  if math.type(number or false) == "integer" and number >= INTERACTIVE and number < 1 << 32 then
    local fault = object.new(Fault)
    rule_of[fault] = number
    return fault
  end
  if made_count == 0 then fail("fault: the scenario has not created any fault") end
  return made[check.integer(number, 1, made_count, "fault: the number")] or setmetatable({}, Fault)
end

---@return integer
function faults.bus_bytes() return core.bus_bytes() end

return faults
