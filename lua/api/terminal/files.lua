-- The files of the nodes. Each node has a folder, named by its port or its name; no file of the host is ever read.
local core = require "core"
local duration, errors, tables = require "base.duration", require "base.errors", require "base.tables"
local registry = require "hosts.registry"
local addresses, limits, transcript = require "terminal.addresses", require "terminal.limits", require "terminal.transcript"
local refuse = require("terminal.process").refuse

local files = {}
local FOLLOW_INTERVAL = 100 * duration.MILLISECOND
local NAMES = { "nodes.conf", "redis.conf", "redis.log" }

---Splits a path such as 7000/redis.conf, ./n1/valkey.log or /var/log/redis-7000.log into a node's folder and a standard file name.
---@param path string
---@return string? folder
---@return string? name one of NAMES
function files.split(path)
  local stem, extension = path:sub(-100):match "^(.*)%.(%a+)$"
  if extension ~= "log" and extension ~= "conf" then return nil end
  local folder, base = stem:match "([^/]*)/([^/]*)$"
  base = base or stem
  if base ~= "redis" and base ~= "valkey" and base ~= "nodes" then folder = base:match "^%a+[-_](.+)" or base end
  if not folder or not folder:find "^[%w_\x80-\xff]+$" then return nil end
  return folder, extension == "log" and "redis.log" or base:find "^nodes" and "nodes.conf" or "redis.conf"
end

---@param folder string?
---@return Node?
function files.owner(folder)
  local nodes = folder and addresses.in_folder(folder) or {}
  if #nodes > 1 then refuse("%d nodes have port %s; use the name of one as the folder, as in %s/redis.conf.", #nodes, folder, nodes[1]) end
  return nodes[1]
end

-- Expands each path whose folder name ends in * or ?, as in */redis.log or 700?/*.log, to the matching folders of nodes.
local function expand(paths)
  local found = {}
  for _, path in ipairs(paths) do
    local start, name = path:sub(1, 100):gsub("^%./", ""):gsub("/%*%.log$", "/redis.log"):match "^(%w*[*?])/(.*)"
    local before = #found
    for _, node in ipairs(start and addresses.nodes() or {}) do
      if addresses.folder(node):find("^" .. start:gsub("[*?]", { ["*"] = "", ["?"] = ".$" })) then found[#found + 1] = addresses.folder(node) .. "/" .. name end
    end
    if #found == before then found[#found + 1] = path end
    if #found > limits.files then refuse("A command reads at most %d files; name fewer folders.", limits.files) end
  end
  return found
end

---@param process table
---@param arguments string[]
function files.list(process, arguments)
  local operands = tables.filter(arguments, function(word) return not word:find "^%-" end)
  local path, names = operands[2], NAMES
  if #operands > 2 then refuse "ls lists one folder at a time here." end
  if not path or path == "." or path == "./" then
    names = tables.map(addresses.nodes(), addresses.folder)
  elseif files.owner((files.split(expand { path }[1]))) then
    names = expand { path }
  elseif not files.owner(path:sub(-100):match "([^/]+)/?$") then
    refuse("There is no folder %s; ls lists one for each node.", errors.shown(path))
  end
  process.write(table.concat(names, process.is_piped and "\n" or "  ") .. "\n")
end

-- Adds `port` and `cluster-enabled` to a displayed redis.conf if they are missing. A virtual node does not need them, but a real server does.
---@param node Node
---@param text string
---@return string
local function complete_conf(node, text)
  local lines = "\n" .. text:lower()
  return (lines:find "\n%s*port%s" and "" or "port " .. node.port .. "\n") .. (lines:find "\n%s*cluster%-enabled%s" and "" or "cluster-enabled yes\n") .. text
end

local function read_log(host, from)
  local text, position = core.log(host, from)
  return text:gsub("%f[^\n\0]1:", addresses.pid(registry.by_host[host]) .. ":"), position
end

local function follow(process, host, position)
  while not process.is_closed() do
    local text
    text, position = read_log(host, position)
    process.write(text)
    if not process.is_closed() then process.sleep(FOLLOW_INTERVAL) end
  end
end

local function write_file(process, filter, node, name)
  local host = registry.node_hosts[node]
  transcript.remember("files", { node = node, name = name }, 0)
  if name ~= "redis.log" then return process.write(name == "nodes.conf" and node:conf() or complete_conf(node, core.redis_conf(host))) end
  local text, position = read_log(host, 0)
  process.section("log", host)
  process.write(text)
  if filter.follows then
    filter.finish()
    process.block(follow, process, host, position)
  end
end

---Feeds the files that are named as operands of cat, grep or another filter into that filter. Returns false if one does not exist.
---@param process table
---@param program string
---@param filter table
---@return boolean exists
function files.read(process, program, filter)
  local example, paths, emit = addresses.example().folder .. "/redis.log", expand(filter.files), filter.emit
  if #paths == 0 then refuse("%s reads one file, such as %s, or the output of a command before |.", program, example) end
  if #paths > 1 and not filter.is_stateless then
    refuse("In this form, %s reads one file, such as %s; for several, begin with cat FILES |.", program, example)
  end
  for _, path in ipairs(paths) do
    local folder, name = files.split(path)
    local node = files.owner(folder)
    if not node then
      process.warn(("%s: %s: No such file or directory\n"):format(program, path))
      process.note("Each node has a folder with redis.log, redis.conf and nodes.conf, as in %s.", example)
      return false
    end
    if #paths > 1 and program ~= "cat" then filter.emit = function(line, section) emit(path .. ":" .. line, section) end end
    write_file(process, filter, node, name)
  end
  return true
end

return files
