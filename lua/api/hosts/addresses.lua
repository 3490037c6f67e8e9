-- Addresses of nodes. A node can restart with another address, as a pod does in Kubernetes (docs/protocol.md §4.5).
local core = require "core"
local check, errors = require "base.check", require "base.errors"
local redis_conf, registry = require "hosts.conf", require "hosts.registry"
local fail, shown, cluster_methods = errors.fail, errors.shown, registry.Cluster.methods

local addresses = {}
local used = {} -- the IP addresses that nodes have had before, which are never picked as fresh ones
local moves = 0

local function check_ip(ip, what)
  -- Leading zeros in an IPv4 address are accepted.
  local kind, text = core.parse_ip(type(ip) ~= "string" and "" or ip:find "^[%d.]+$" and ip:gsub("%f[%d]0+(%d)", "%1") or ip)
  if kind == "ipv6" or kind == "ipv4" and text ~= "0.0.0.0" then return text end
  fail("%s: ip must be an IPv4 address, as in \"10.0.9.1\", not %s%s", what, shown(ip),
    kind == "name" and "; a node announces a name with the directive cluster-announce-ip" or "; an IPv6 address is also accepted")
end

---Returns a node's new address from the options ip, port and bus_port, or nil if none is given. Without the option bus_port, that field is 0, and the server derives it.
---@param node table
---@param options table
---@param what string
---@return table? place
function addresses.from_options(node, options, what)
  if options.ip == nil and options.port == nil and options.bus_port == nil then return nil end
  local port = options.port == nil and node.port or check.integer(options.port, 1, 65535, what .. ": port")
  local bus_port = options.bus_port ~= nil and check.integer(options.bus_port, 1, 65535, what .. ": bus_port") or 0
  if options.port ~= nil and bus_port == 0 and port > 55535 then
    fail("%s: the bus port %d (port + 10000) exceeds 65535; set bus_port", what, port + 10000)
  end
  return { ip = check_ip(options.ip == nil and node.ip or options.ip, what), port = port, bus_port = bus_port }
end

---Returns the address of node `index` if the option `ip` is set: all nodes then share that IP, with consecutive ports.
---@param options table
---@param index integer
---@param what string
---@param conf string
---@return table? place
function addresses.on_shared_ip(options, index, what, conf)
  if options.ip == nil then return nil end
  local place = addresses.from_options({ port = core.main_port(conf) or 6379 },
    { ip = options.ip, port = redis_conf.first_port(options), bus_port = options.bus_port }, what)
  if place.port + index - 1 > 55535 then fail("%s: port %d is too high: the bus port (port + 10000) exceeds 65535", what, place.port + index - 1) end
  return { ip = place.ip, port = place.port + index - 1 }
end

---Whether `ip` is the node's IP address, or a host name that resolves to it.
---@param ip any
---@param node Node
---@return boolean
function addresses.leads_to(ip, node)
  if ip == node.ip then return true end
  return type(ip) == "string" and core.look_up(ip, node.port) == registry.node_hosts[node] and core.parse_ip(ip) == "name"
end

-- An address of the same family as `old` that no host of this run has ever had.
local function fresh_ip(old)
  local taken = {}
  for host = 0, registry.host_count - 1 do taken[registry.by_host[host].ip] = true end
  while true do
    moves = moves + 1
    local ip = old:find ":" and ("fd00:2::%x"):format(moves) or 0x0A020000 + moves // 250 * 256 + moves % 250 + 1
    if not taken[registry.ip_text(ip)] and not used[registry.ip_text(ip)] then return ip end
  end
end

local function move(node, place, what)
  local err = core.move(registry.node_hosts[node], place.ip, place.port, place.bus_port)
  if err then fail("%s: %s", what, err) end
  used[node.ip] = true
  registry.fields[node].ip, registry.fields[node].port = registry.ip_text(place.ip), place.port
end

---Gives a stopped node a new address. If another stopped node has that address, the other node gets an unused one.
---@param node Node
---@param place table
---@param what string
function addresses.move(node, place, what)
  local ip = registry.ip_text(place.ip)
  for host = 0, registry.host_count - 1 do
    local other = registry.by_host[host]
    if other ~= node and registry.is_node(other) and other.ip == ip and other.port == place.port and other:status() == "dead" then
      move(other, { ip = fresh_ip(other.ip), port = other.port, bus_port = 0 }, what)
    end
  end
  move(node, place, what)
end

---@param self Cluster
---@param options RestartAllOptions?
function cluster_methods.restart_all(self, options)
  local nodes = registry.nodes_of(self, "restart_all")
  if options then check.options(options, { new_addresses = "boolean" }, "restart_all") end
  for _, node in ipairs(nodes) do
    local status = node:status()
    if status == "running" or status == "frozen" then node:kill() end
  end
  for _, node in ipairs(options and options.new_addresses and nodes or {}) do
    move(node, { ip = fresh_ip(node.ip), port = node.port, bus_port = 0 }, "restart_all")
  end
  for _, node in ipairs(nodes) do node:restart() end
end

return addresses
