-- redis-server, and the commands that list and signal the processes of nodes or their containers.
local core = require "core"
local duration, errors = require "base.duration", require "base.errors"
local resp, tables = require "base.resp", require "base.tables"
local nodes, registry = require "hosts.nodes", require "hosts.registry"
local addresses, files = require "terminal.addresses", require "terminal.files"
local limits, options = require "terminal.limits", require "terminal.options"
local refuse, shown, format = require("terminal.process").refuse, errors.shown, string.format

local servers = {}
local PORT_MAX = 55535 -- the bus port is 10000 higher
local START_POLL, START_POLLS = 5 * duration.MILLISECOND, 200
local STOP_POLL, STOP_POLLS = 20 * duration.MILLISECOND, 500
local SIGNALS = { KILL = "kill", ["9"] = "kill", TERM = "terminate", ["15"] = "terminate", INT = "terminate", ["2"] = "terminate",
  STOP = "freeze", ["19"] = "freeze", CONT = "thaw", ["18"] = "thaw" }
local DIRECTIVES_STAY = "The directives were added to %s/redis.conf, so later starts also use them; a real server would use them only once."
local created = 0

local function folder_of(path)
  local folder, name = files.split(path)
  if name == "nodes.conf" then refuse("The server itself writes nodes.conf; start it with redis-server %s/redis.conf", folder) end
  return folder
end

-- Parses the arguments of redis-server. Returns the node's folder, its port, and the other directives as lines of redis.conf.
local function read_arguments(arguments)
  local directives, lines, folder, port = {}, {}, nil, nil
  for i = 2, #arguments do
    local name = arguments[i]:match "^%-%-([%w_-]+)$"
    if name then directives[#directives + 1] = { name:lower() }
    elseif #directives > 0 then table.insert(directives[#directives], resp.quoted(arguments[i]))
    elseif i == 2 and arguments[i]:find "%.conf$" then folder = folder_of(arguments[i])
    else return nil end
  end
  if #directives > limits.directives then refuse("A server takes at most %d directives as arguments.", limits.directives) end
  for _, directive in ipairs(directives) do
    if directive[1] == "port" then port = table.concat(directive, " ", 2) else lines[#lines + 1] = table.concat(directive, " ") end
  end
  return folder or port, port or folder and folder:match "^%d+$", lines
end

local function check_directives(lines, node)
  for _, line in ipairs(lines) do
    local words = core.split_line(line)
    local problem = core.directive(words[1], table.concat(words, " ", 2), node and node:version())
    if problem then refuse("The server does not start: %s%s", problem, problem:find "%?$" and "" or ".") end
  end
end

-- The redis.conf of a node without the directives of its own address.
local function shared_conf(node)
  return (core.redis_conf(registry.node_hosts[node]) .. "\n"):gsub("[^\n]*\n", function(line)
    local name = line:match "^%s*(%S*)":lower()
    return (name == "" or name == "port" or name == "bind" or name == "cluster-port" or name:find "^cluster%-announce%-") and "" or nil
  end)
end

local function create(process, folder, port, lines)
  if created == limits.new_servers then refuse("The terminal adds at most %d servers to a run.", limits.new_servers) end
  local all = addresses.nodes()
  local model, place, has_directives = all[1], nil, #lines > 0
  check_directives(lines, model)
  if not model or model.ip == addresses.LOOPBACK or all[2] and all[2].ip == model.ip then
    place = { ip = model and model.ip or addresses.LOOPBACK, port = port or model and model.port or addresses.DEFAULT_PORT, real_port = port }
    while not port and addresses.find(place.ip, place.port) do place.port = place.port + 1 end
  elseif port then
    lines[#lines + 1] = "port " .. port
  end
  local name = folder:find "^%d+$" and registry.unique_name("n" .. registry.node_count + 1) or folder
  local conf = (model and shared_conf(model) or "") .. table.concat(lines, "\n") .. "\n"
  local profile = model and registry.files.profile[registry.node_hosts[model]]
  local ok, node = pcall(nodes.add, name, "", conf, 1, "The server does not start", true, nil, place, profile)
  if not ok then refuse("%s.", node) end
  created = created + 1
  process.note("%s runs in the background at %s: a new, empty node%s.", node, addresses.text(node.ip, node.port),
    model and " with the settings of " .. model.name or "")
  if has_directives then process.note(DIRECTIVES_STAY, addresses.folder(node)) end
end

local function restart(process, node, lines)
  local host = registry.node_hosts[node]
  if addresses.listens(node) then
    process.warn(format("Could not create server TCP listening socket *:%d: bind: Address already in use\n", node.port))
    process.note("%s already runs at this address; stop it first, or choose another port.", node)
    return 1
  end
  check_directives(lines, node)
  local problem = #lines > 0 and core.write("conf", host, format("%s\n%s\n", core.redis_conf(host), table.concat(lines, "\n")))
    or core.process("start", host)
  if problem then refuse("The server does not start: %s.", problem) end
  if #lines > 0 then process.note(DIRECTIVES_STAY, addresses.folder(node)) end
  while select(9, core.machine(host)) do process.sleep(10 * START_POLL) end -- waits while the machine is booting
  for _ = 1, START_POLLS do
    if addresses.listens(node) then
      process.record("started", host)
      return process.note("%s runs in the background at %s, with the files on its disk.", node, addresses.text(node.ip, node.port))
    end
    process.sleep(START_POLL)
  end
  process.note("%s has not started; tail %s/redis.log shows the reason.", node, addresses.folder(node))
  return 1
end

---@param process table
---@param arguments string[]
---@return integer? status
function servers.start(process, arguments)
  local folder, digits, lines = read_arguments(arguments)
  if not folder then
    return refuse("Name the folder or the port of the server, as in redis-server %s/redis.conf or redis-server --port 7006.", addresses.example().folder)
  end
  local port = digits and (options.port(digits) or 0)
  if port and (port == 0 or port > PORT_MAX) then refuse("The port of a node must be from 1 to %d, not %s.", PORT_MAX, shown(digits)) end
  local node = files.owner(folder)
  if not node then return create(process, folder, port, lines) end
  if port and port ~= node.port then refuse("%s has port %d; for a new node, type redis-server --port %d.", node, node.port, port) end
  return restart(process, node, lines)
end

local function running() return tables.filter(addresses.nodes(), addresses.listens) end


local function title_of(node) return format("%s-server %s:%d [cluster]", node:version():match "^%a+", node.ip, node.port) end

-- Parses the arguments of kill or a similar command. Returns the signal's action, such as "terminate", and the operands. Options that match the pattern `flags`
-- are ignored.
local function read_signal(arguments, flags)
  local action, operands = "terminate", {}
  for i = 2, #arguments do
    local word = arguments[i]
    local name = (arguments[i - 1] == "-s" or arguments[i - 1] == "--signal") and word or word:match "^%-(.+)"
    if not name then
      operands[#operands + 1] = word
    elseif word ~= "--signal" and not name:find(flags) then
      action = SIGNALS[name:upper():gsub("^SIG", "")] or refuse("The signals are -TERM, -KILL (-9), -STOP and -CONT, not %s.", shown(word))
    end
  end
  return action, operands
end

-- Returns the running nodes whose command line matches the pattern, or whose name equals it.
local function matching(process, operands)
  local regex = #operands == 1 and core.regex(operands[1], "E")
  if not regex then refuse("Give one pattern for the command line of a server, as in -f %s.", addresses.example().address) end
  local found = tables.filter(running(), function(node) return node.name == operands[1] or select(2, core.regex_find(regex, title_of(node), 1)) end)
  if #found == 0 then process.note("No running server matches %s; ps lists them.", shown(operands[1])) end
  return found
end

-- A signal that changes nothing, such as CONT for a running process, is no error.
local function signal(process, action, node)
  local problem = core.process(action, registry.node_hosts[node])
  if problem and action == "terminate" then process.note("%s is frozen; send -CONT first, or use -9.", node) end
end

---@param process table
function servers.ps(process)
  local lines = tables.map(running(), function(node)
    return format("%5d %-4s %s\n", addresses.pid(node), node:status() == "frozen" and "Tsl" or "Ssl", title_of(node))
  end)
  process.section "processes"
  process.write("  PID STAT COMMAND\n" .. table.concat(lines))
end

---@param process table
---@param arguments string[]
---@return integer status
function servers.pgrep(process, arguments)
  local found = matching(process, select(2, read_signal(arguments, "^[afl]+$")))
  local has_titles = tables.find(arguments, function(word) return word:find "^%-f?[al]" end)
  if has_titles then process.section "processes" end
  process.write(table.concat(tables.map(found, function(node) return addresses.pid(node) .. (has_titles and " " .. title_of(node) or "") .. "\n" end)))
  return #found > 0 and 0 or 1
end

---@param process table
---@param arguments string[]
---@return integer status
function servers.pkill(process, arguments)
  local action, operands = read_signal(arguments, "^f$")
  local found = matching(process, operands)
  for _, node in ipairs(found) do signal(process, action, node) end
  return #found > 0 and 0 or 1
end

---@param process table
---@param arguments string[]
---@return integer? status
function servers.kill(process, arguments)
  local action, operands = read_signal(arguments, "^s$")
  local advice = format("kill takes a process ID from ps; pkill -f %s selects a server by its address.", addresses.example().address)
  if #operands == 0 then refuse("%s", advice) end
  for _, pid in ipairs(operands) do
    local node = registry.by_host[(tonumber(pid) or 0) - addresses.FIRST_PID]
    if not registry.is_node(node) or not addresses.listens(node) then
      process.warn(format("kill: (%s) - No such process\n", pid))
      process.note(advice)
      return 1
    end
    signal(process, action, node)
  end
end

-- What `docker stop` and its relatives do to a node. `stop` kills a server that has not exited after ten seconds.
local function stop(process, node)
  signal(process, "thaw", node)
  signal(process, "terminate", node)
  for _ = 1, STOP_POLLS do
    if not addresses.listens(node) then return end
    process.sleep(STOP_POLL)
  end
  signal(process, "kill", node)
end

local function start(process, node) return not addresses.listens(node) and restart(process, node, {}) or nil end

servers.CONTAINER_ACTIONS = {
  stop = stop,
  start = start,
  restart = function(process, node) return addresses.listens(node) and stop(process, node) or start(process, node) end,
  kill = function(process, node) signal(process, "kill", node) end,
  pause = function(process, node) signal(process, "freeze", node) end,
  unpause = function(process, node) signal(process, "thaw", node) end,
}

---@param process table
---@param arguments string[] "docker", a key of CONTAINER_ACTIONS, and names
---@return integer status
function servers.control_containers(process, arguments)
  local names, status = table.move(arguments, 3, #arguments, 1, {}), 0
  if #names == 0 or tables.find(names, function(name) return name:find "^%-" end) then
    refuse("Give only the names of containers, as in docker %s %s.", arguments[2], addresses.example().name)
  end
  for _, name in ipairs(names) do
    local node = addresses.container(name)
    if not node then
      process.warn(format("Error response from daemon: No such container: %s\n", name))
      process.note("A container has the name of a node, such as %s, or a name that ends with its number.", addresses.example().name)
      status = 1
    else
      if node.name ~= name then process.note("The container %s is taken to be %s.", shown(name), node.name) end
      status = servers.CONTAINER_ACTIONS[arguments[2]](process, node) or status
      process.write(name .. "\n")
    end
  end
  return status
end

return servers
