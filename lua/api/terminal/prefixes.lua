-- This module handles what hand-outs put before redis-cli: docker exec, kubectl exec, and the variable REDISCLI_AUTH.
local errors, tables = require "base.errors", require "base.tables"
local addresses, containers = require "terminal.addresses", require "terminal.containers"
local servers, words = require "terminal.servers", require "terminal.words"
local refuse, shown = require("terminal.process").refuse, errors.shown

local prefixes = {}
local RUNNERS = { docker = true, ["docker-compose"] = true, podman = true, kubectl = true, oc = true }
local COUNTS_FROM_ZERO = { kubectl = true, oc = true } -- as the pods of a StatefulSet do
local TAKES_VALUE = { "-e", "--env", "-u", "--user", "-w", "--workdir", "-f", "--file", "-p", "--project-name", "--index", "-n", "--namespace",
  "-c", "--container", "--context" }
local PASSWORDS = { "REDISCLI_AUTH", "VALKEYCLI_AUTH" }
local exported = {} ---@type table<string, string>

---Whether a line that begins with this word is for this module.
---@param word string
---@return boolean
function prefixes.begins(word) return RUNNERS[words.program(word)] or tables.index_of(PASSWORDS, word:match "^[^=]*") ~= nil end

---@param variables table<string, string>
---@param word string NAME=VALUE
local function assign(variables, word)
  local name, value = word:match "^([^=]*)=(.*)"
  if not tables.index_of(PASSWORDS, name) then
    refuse "The only variables of this terminal are REDISCLI_AUTH and VALKEYCLI_AUTH, as in export REDISCLI_AUTH=PASSWORD; type other values into the line."
  end
  variables[name] = value
end

---@param _ table the process
---@param arguments string[]
function prefixes.export(_, arguments)
  for i = 2, math.max(#arguments, 2) do assign(exported, arguments[i] or "") end
end

---@param _ table the process
---@param arguments string[]
function prefixes.unset(_, arguments)
  for i = 2, #arguments do exported[arguments[i]] = nil end
end

---Returns the position of the first word from `at` on that is not an option of the runner. Collects the passwords of -e.
---@param stage string[]
---@param at integer
---@param variables table<string, string>
---@return integer
local function skip_options(stage, at, variables)
  while stage[at] and stage[at]:find "^%-" do
    if stage[at] == "--" then return at + 1 end
    local value = tables.index_of(TAKES_VALUE, stage[at]) and stage[at + 1]
    local setting = (stage[at] == "-e" or stage[at] == "--env") and value or stage[at]:match "^%-%-env=(.*)"
    local name = setting and setting:match "^[^=]*"
    if tables.index_of(PASSWORDS, name) then variables[name] = setting:match "=(.*)" or exported[name] end
    at = at + (value and 2 or 1)
  end
  return at
end

---Removes `docker exec NAME` or the like from the start of a command. `podman stop` and the like become `docker stop`.
---@param process table
---@param stage string[]
---@return string[]
local function enter_container(process, stage)
  local runner, variables, example = words.program(stage[1]), {}, addresses.example()
  local at = skip_options(stage, stage[2] == "compose" and 3 or 2, variables)
  if servers.CONTAINER_ACTIONS[stage[at]] and not COUNTS_FROM_ZERO[runner] then return table.move(stage, at, #stage, 2, { "docker" }) end
  if stage[at] ~= "exec" then
    refuse("This terminal has only %s exec%s. To list, stop and start servers, use ps, pkill -f %s and redis-server %s/redis.conf.", runner,
      COUNTS_FROM_ZERO[runner] and "" or ", stop, kill, start, restart, pause and unpause", example.name, example.folder)
  end
  at = skip_options(stage, at + 1, variables)
  local name, command = stage[at], table.move(stage, skip_options(stage, at + 1, variables), #stage, 1, {})
  local program = words.program(command[1] or "sh")
  if program == "sh" or program == "bash" then
    refuse("A container has no shell here; put the command after its name, as in %s exec %s %sredis-cli ping.", runner, example.name,
      COUNTS_FROM_ZERO[runner] and "-- " or "")
  end
  for variable, value in pairs(variables) do process.variables[variable] = value end
  containers.enter(name, COUNTS_FROM_ZERO[runner] or false)
  process.container = { name = name, node = addresses.container(name) }
  return command
end

---Returns the first command of a line without its prefixes, and stores what they say in the process.
---@param process table
---@param stage string[]
---@return string[]
function prefixes.strip(process, stage)
  process.variables = {}
  containers.read_names(stage)
  local at = 1
  while stage[at] and stage[at]:find "^[%a_][%w_]*=" do
    assign(process.variables, stage[at])
    at = at + 1
  end
  if at > #stage then refuse "To set the variable for later commands, put export before it." end
  if at > 1 then stage = table.move(stage, at, #stage, 1, {}) end
  return RUNNERS[words.program(stage[1])] and enter_container(process, stage) or stage
end

---Completes the options of redis-cli with the password of the environment. In a container, the local address means its node.
---@param process table
---@param parsed table of terminal/options.lua
function prefixes.apply(process, parsed)
  local function variable(name) return process.variables[name] or exported[name] end
  local password = parsed.program == "valkey-cli" and variable "VALKEYCLI_AUTH" or variable "REDISCLI_AUTH"
  if not parsed.password and password ~= "" then parsed.password = password end
  local node = process.container and process.container.node
  local is_local = not parsed.host or parsed.host == addresses.LOOPBACK or parsed.host == "localhost"
  if not node or parsed.tool or not is_local or addresses.find(parsed.host, parsed.port) and parsed.port then return end
  parsed.host, parsed.port = node.ip, parsed.port ~= addresses.DEFAULT_PORT and parsed.port or node.port
  if node.name ~= process.container.name then
    process.note("The container %s is taken to be %s; a node's name selects another.", shown(process.container.name), node.name)
  end
end

return prefixes
