-- This module finds the node for an address or a folder that the user has typed, and writes the error messages for wrong ones.
local core = require "core"
local errors, tables = require "base.errors", require "base.tables"
local containers, registry = require "terminal.containers", require "hosts.registry"
local format = string.format

local addresses = { LOOPBACK = "127.0.0.1", DEFAULT_PORT = 6379, FIRST_PID = 1001 }

---@return Node[]
function addresses.nodes()
  local nodes = {}
  for host = 0, registry.host_count - 1 do
    if registry.is_node(registry.by_host[host]) then nodes[#nodes + 1] = registry.by_host[host] end
  end
  return nodes
end

---Returns whether the node accepts connections, which a frozen process also does.
---@param node Node
---@return boolean
function addresses.listens(node) return node:status() == "running" or node:status() == "frozen" end

addresses.text = require("hosts.connections").address_text

local function named(name)
  local node = registry.by_host[registry.host_named(name)]
  return registry.is_node(node) and node or nil
end

---Returns the node that a container stands for: the one with that name or folder, or else as terminal/containers.lua finds it.
---@param name string
---@return Node?
function addresses.container(name)
  local owners = addresses.in_folder(name)
  return #owners == 1 and owners[1] or containers.find(name, addresses.nodes())
end

-- A host name that a node announces comes before that of a container.
local function resolve(host)
  local node = named(host)
  if node or not host then return node end
  node = containers.find(host, addresses.nodes())
  local function announces(each) return core.parse_ip(host) and registry.by_host[core.look_up(host, each.port)] end
  return node and not tables.find(addresses.nodes(), announces) and node or nil
end

---Returns the node at this host and port, even if it is stopped.
---@param host string? an IP address, a host name, or the name of a node or a container
---@param port integer? by default that of the named node, or 6379
---@return Node?
function addresses.find(host, port)
  local node = resolve(host)
  local ip = node and node.ip or host ~= "localhost" and host or addresses.LOOPBACK
  port = port or node and node.port or addresses.DEFAULT_PORT
  if port < 1 or port > 65535 or not core.parse_ip(ip) then return nil end
  return registry.by_host[core.look_up(ip, port)] or tables.find(addresses.nodes(), function(each) return each.ip == ip and each.port == port end)
end

---Returns the nodes that own a folder of the simulated file system: those whose name or port is the folder's name.
---@param folder string
---@return Node[]
function addresses.in_folder(folder)
  return tables.filter(addresses.nodes(), function(node) return node.name == folder or tostring(node.port) == folder end)
end

---@param node Node
---@return string
function addresses.folder(node) return node.ip == addresses.LOOPBACK and tostring(node.port) or node.name end

---Returns the process ID that ps, INFO and the log show in the terminal. Every simulated server has the ID 1, but in the terminal they seem to
---share a machine, and so need distinct IDs.
---@param node Node
---@return integer
function addresses.pid(node) return addresses.FIRST_PID + registry.node_hosts[node] end

---Returns the name, address, folder and redis-cli options of a node, for examples in messages. The default is the first running node.
---@param node Node?
---@return { name: string, address: string, folder: string, options: string }
function addresses.example(node)
  local nodes = addresses.nodes()
  node = node or tables.find(nodes, function(each) return each:status() == "running" end) or nodes[1]
  if not node then return { name = "n1", address = "127.0.0.1:7000", folder = "7000", options = "-p 7000" } end
  local options = node.ip == addresses.LOOPBACK and "-p " .. node.port
    or format(node.port == addresses.DEFAULT_PORT and "-h %s" or "-h %s -p %d", node.ip, node.port)
  return { name = node.name, address = addresses.text(node.ip, node.port), folder = addresses.folder(node), options = options }
end

---The line that the real program prints when it cannot connect.
---@param program string
---@param host string
---@param port integer
---@return string
function addresses.refusal(program, host, port)
  local kind = core.parse_ip(host)
  local resolves = kind == "ipv4" or kind == "ipv6" or host == "localhost" or resolve(host) or addresses.find(host, port)
  return format("Could not connect to %s at %s:%d: %s\n", program == "valkey-cli" and "Valkey" or "Redis", host, port,
    resolves and "Connection refused" or "Name or service not known")
end

---Returns advice for a user who has given an address at which no server listens.
---@param host string
---@param port integer
---@param is_at_prompt boolean? of redis-cli
---@param follows boolean? whether it has the option -c
---@return string
function addresses.advice(host, port, is_at_prompt, follows)
  local node, other = addresses.find(host, port), tables.find(addresses.nodes(), addresses.listens)
  local ip, digits = host:match "^([^:]+):(%d+)$"
  if ip then return format("Give the host and the port separately: -h %s -p %s", errors.shortened(ip, 60), errors.shortened(digits, 10)) end
  if not other then return format("No server is running; start one with redis-server %s/redis.conf", addresses.example(node).folder) end
  local same_port = tables.find(addresses.in_folder(tostring(port)), addresses.listens)
  local example = addresses.example(not node and (resolve(host) or same_port) or nil)
  return format("%s; %s is at %s (%s).", node and node.name .. " is not running" or "No node has this address", example.name, example.address,
    (is_at_prompt and "exit, then redis-cli " or "") .. (follows and "-c " or "") .. example.options)
end

return addresses
