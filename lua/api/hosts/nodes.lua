-- Creates nodes, finds them by name, and selects the version that they run.
local core = require "core"
local check, errors, object = require "base.check", require "base.errors", require "base.object"
local addresses, redis_conf = require "hosts.addresses", require "hosts.conf"
local machines, registry = require "hosts.machines", require "hosts.registry"
local fail, shown, format = errors.fail, errors.shown, string.format

local servers = {}

-- Returns the address at which real clients reach a node: the port `wanted`, or the next free one. Returns nil if the run has no gateway.
local function real_place(number, wanted, what)
  local place, taken = core.real_place(number), {}
  if not place then return nil end
  for host = 0, registry.host_count - 1 do
    if registry.is_node(registry.by_host[host]) then taken[registry.by_host[host].port] = registry.by_host[host] end
  end
  if wanted and taken[wanted] then fail("%s: %s already uses port %d", what, taken[wanted], wanted) end
  while not wanted and taken[place.port] do place.port = place.port + 1 end
  local port = wanted or place.port
  return { ip = place.ip, port = port, bus_port = not wanted and port + 10000 or nil } -- if the scenario chose the port (`wanted`), redis.conf decides the bus port
end

---Selects the version of the host's redis-server.
---@param host integer
---@param name string
---@param what string
function servers.set_profile(host, name, what)
  local err = core.rules(name, nil, host)
  if err then fail("%s: profile: %s", what, err) end
  registry.files.profile[host] = name -- so that a node that replaces this one runs the same version
end

---@param options ProfileOptions|Profile
function servers.profile(options)
  if type(options) == "string" then options = { name = options } end
  check.options(options, { name = "string", rules = "table", node = "any" }, "profile")
  for name, on in pairs(options.rules or {}) do
    if type(name) ~= "string" or type(on) ~= "boolean" then
      fail("profile: rules must map rule names to booleans, as in rules = { [\"rank-delay\"] = false }")
    end
  end
  local err = core.rules(options.name, options.rules, options.node and registry.host_of(options.node, "profile: node"))
  if err then fail("profile: %s", err) end
end

---Creates a node. `coming` is the number of nodes that its cluster will have, `place` its address (ip, port, bus_port, real_port), and `rules` its server version.
---@param name string
---@param zone string
---@param conf string
---@param coming integer
---@param what string
---@param start boolean
---@param machine table?
---@param place table?
---@param rules string?
---@return Node
function servers.add(name, zone, conf, coming, what, start, machine, place, rules)
  check.name(name, what)
  local number = registry.node_count + 1
  place = real_place(number, place and place.real_port, what) or place and place.ip and place
  local ip = place and place.ip or registry.take_ip(0x0A000000 + (number // 250) * 256 + number % 250 + (number >= 250 and 1 or 0))
  if core.has_rule(rules, "bus-port-protected") then conf = redis_conf.with_open_bus(conf) end
  local host, port = core.host_add(name, zone, ip, place and place.port, redis_conf.with_real_name(conf), coming,
    place and place.bus_port, rules)
  if not host then fail("%s: %s", what, redis_conf.locate_error(port, conf)) end
  registry.node_count, registry.host_count = number, registry.host_count + 1
  if machine then machines.set(host, machine, what .. ": machine") end
  if rules then servers.set_profile(host, rules, what) end
  if start ~= false then core.process("start", host) end
  local node = object.new(registry.Node)
  registry.node_hosts[node], registry.by_host[host], registry.expected_status[host], registry.files.conf[host] = host, node, "running", conf
  registry.fields[node] = { name = name, zone = zone, port = port,
    ip = registry.ip_text(ip) }
  return node
end

local default_profile_lines = {} -- for a warning: node that was created without a server version -> the line of the scenario that created it

---Warns if a node was created with the default profile (server version), but the only cluster of the run uses another one.
---@param node Node
function servers.check_default_profile(node)
  local line, version, other = default_profile_lines[node], node:version(), nil
  if not line or registry.cluster_count ~= 1 or registry.files.profile[registry.node_hosts[node]] then return end
  for _, member in ipairs(registry.members[registry.first_cluster].nodes) do
    if member ~= node and not default_profile_lines[member] then
      if member:version() == version then return end
      other = other or member:version()
    end
  end
  if not other then return end
  core.warn(line, format("%s has the profile %s, but the cluster has %s", node, version, other),
    format("write node { profile = \"%s\" }, or profile = \"%s\" if the difference is intended", other, version))
end

local node_options = { name = "string", zone = "string", conf = "string", files = "table", machine = "table", ip = "string", real_port = "number", profile = "string" }

---@param options NodeOptions|string
---@return Node
function servers.node(options)
  if type(options) == "string" then options = { conf = options } end
  if type(options) ~= "table" or core.meta(options) then fail("node expects the text of a redis.conf or a table, as in node { name = \"n7\" }, not %s", shown(options)) end
  check.types(options, node_options, "node")
  local conf = redis_conf.from_options(options, "node", node_options)
  local place = addresses.on_shared_ip(options, 1, "node", conf)
  if options.real_port then
    place = place or {}
    place.real_port = check.integer(options.real_port, 1, 55535, "node: real_port")
  end
  local made = servers.add(options.name or format("n%d", registry.node_count + 1), options.zone or "", conf,
    1, "node", true, options.machine, place, options.profile)
  registry.files.others[registry.node_hosts[made]] = options.files
  if not options.profile then default_profile_lines[made] = core.caller() end
  servers.check_default_profile(made)
  return made
end

---@param name string
---@return Node|Client
function servers.find(name)
  if type(name) ~= "string" then fail("find expects a node name, not %s", shown(name)) end
  local names = {}
  for host = 0, registry.host_count - 1 do
    local machine = registry.by_host[host]
    if machine.name == name then return machine end
    names[#names + 1] = machine.name
  end
  fail("unknown node %s%s", shown(name), errors.hint(name, names))
end

return servers
