-- Connects an operation of lua/api/admin to a process of the terminal: output, questions, wording and typed addresses.
local registry = require "hosts.registry"
local admin, operation = require "admin.cli", require "admin.operation"
local addresses, tool_options = require "terminal.addresses", require "terminal.tool_options"

local consoles = {}
consoles.WRONG_COUNT = "[ERR] Wrong number of arguments for specified --cluster sub command"
local VALKEY_WORDS = { Master = "Primary", master = "primary", masters = "primaries", redis = "valkey", slave = "replica", slaves = "replicas" }
local INVALID_ADDRESS = "[ERR] Invalid arguments: you need to pass either a valid address (ie. 120.0.0.1:7000) or space separated IP and " ..
  "port (ie. 120.0.0.1 7000)"

---@param process table
---@param program string
---@param subcommand string
---@return table console
function consoles.new(process, program, subcommand)
  local console = { write = process.write, section = process.section, read = process.read, is_valkey = program == "valkey-cli",
    addresses = {} } -- node -> its address as it was typed

  -- Rewords a message of redis-cli --cluster as valkey-cli prints it. It is not applied to node flags, which keep "master" and "slave".
  function console.worded(text) return console.is_valkey and text:gsub("%a+", VALKEY_WORDS) or text end

  function console.accepts(prompt) return (process.read(prompt) or ""):sub(1, 3) == "yes" end
  function console.confirm(question) return console.accepts(question .. " (type 'yes' to accept): ") end

  function console.print_refusal(member)
    local host, port = member.address:match "^(.*):(.*)$"
    process.warn(addresses.refusal(program, host, tonumber(port)))
    if console.addresses[member.node] then process.note("%s", addresses.advice(host, tonumber(port))) end
  end

  -- Ends the operation with a message of the real tool on standard error.
  function console.reject(text)
    process.warn(text .. "\n")
    operation.stop(text)
  end

  -- Ends the operation with a note from Slotscope, which the real tool would not print.
  function console.decline(text, ...)
    process.note(text, ...)
    operation.stop(text:format(...))
  end

  function console.announce(node)
    if registry.is_node(node) then process.record("tool", subcommand, registry.node_hosts[node]) end
  end

  return console
end

---Returns the node at a typed address, or a placeholder that refuses connections if there is none.
---@param state table
---@param address string
---@param complaint string? for a malformed address
---@return Node
function consoles.node_at(state, address, complaint)
  local host, digits = address:match "^([^@]*):([^:]*)$"
  local port = tool_options.integer(digits or "")
  if port == 0 then state.console.reject(complaint or INVALID_ADDRESS) end
  local node = addresses.find(host, port) or {}
  state.console.addresses[node] = host .. ":" .. port
  return node
end

---Connects to the node at "host:port", or at "host" and "port", and from there to all nodes of its cluster.
---@param state table
---@param host string
---@param port string?
function consoles.load(state, host, port)
  local node = consoles.node_at(state, port and host .. ":" .. port or host)
  state.console.announce(node)
  admin.load_from(state, admin.connect(state, node))
end

return consoles
