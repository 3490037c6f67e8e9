-- Reads one command of the shell and runs it. No error of a command leaves this module.
local core = require "core"
local duration, errors, tables = require "base.duration", require "base.errors", require "base.tables"
local addresses, cli, files = require "terminal.addresses", require "terminal.cli", require "terminal.files"
local filters, limits, pipe = require "terminal.filters", require "terminal.limits", require "terminal.pipe"
local prefixes, servers, words = require "terminal.prefixes", require "terminal.servers", require "terminal.words"
local refuse, shown = require("terminal.process").refuse, errors.shown

local shell = { PROMPT = "$ ", REFUSED = 2 }
local FAILED, NOT_FOUND, INTERRUPTED = 70, 127, 130
local SECONDS = { [""] = 1, s = 1, m = 60, h = 3600 }
local HELP = [[
Send commands (-c follows redirects):
  redis-cli -c {options}
  redis-cli {options} cluster nodes
Create, check or reshard a cluster:
  redis-cli --cluster help
Start, stop, kill and list servers:
  redis-server {folder}/redis.conf
  redis-cli {options} shutdown
  pkill -9 -f {address}
  ps
Read a log:
  tail {folder}/redis.log
Let time pass:
  sleep 5
Also: | grep, | head, ls, cat, clear.
Ctrl-C interrupts a command.]]

local commands = {
  ["redis-cli"] = cli.run, ["valkey-cli"] = cli.run, ["redis-server"] = servers.start, ["valkey-server"] = servers.start,
  docker = servers.control_containers, kill = servers.kill, pkill = servers.pkill, pgrep = servers.pgrep, ps = servers.ps,
  ls = files.list, export = prefixes.export, unset = prefixes.unset,
}

function commands.help(process) process.note((HELP:gsub("{(%a+)}", addresses.example()))) end

function commands.clear(process) process.record "clear" end

function commands.sleep(process, arguments)
  local digits, unit = (arguments[2] or ""):match "^([%d.]+)([smh]?)$"
  local seconds = #arguments == 2 and digits and tonumber(digits) and (tonumber(digits) + 0.0) * SECONDS[unit]
  if not seconds or seconds > limits.sleep_seconds then refuse("sleep takes up to %d seconds, as in sleep 5.", limits.sleep_seconds) end
  local ns = math.floor(seconds * duration.SECOND + 0.5)
  process.record("sleep", ns)
  process.sleep(ns)
end

---Whether the line begins with the name of a shell program, such as redis-cli or grep. `clear` does not count, because redis-cli has it too.
---@param line string
---@return boolean
function shell.is_program(line)
  local word = line:match "^[%s$]*(%S*)"
  local name = words.program(word)
  return name ~= "clear" and (commands[name] or filters[name]) ~= nil or prefixes.begins(word)
end

---Whether the line begins with a Redis command.
---@param line string
---@return boolean
function shell.is_request(line)
  local name = core.describe_request(line:match "^%s*(%S*)")
  return name ~= nil and name ~= "QUIT"
end

local function advice_for(name, line)
  if line:find "%s['\"]?[%w/.]+%-cli%f[%W]" then -- WATCH and TIME are also Redis commands
    if name == "watch" then return "This terminal has no watch; enter the command without it, and repeat it after sleep 2." end
    if name == "time" then return "This terminal has no time command; enter the line without it." end
  end
  if name == "exit" or name == "quit" then return "This is already the shell, and it stays open; help lists its commands." end
  if name == "sudo" then return "This terminal needs no sudo; enter the line without it." end
  if name == "cd" or name == "mkdir" then
    return ("This terminal needs no %s: name the folder of a node, as in redis-server %s/redis.conf."):format(name, addresses.example().folder)
  end
  if name ~= "echo" and shell.is_request(line) then
    return ("%s is a Redis command, and this is the shell; first connect with redis-cli -c %s"):format(name:upper(), addresses.example().options)
  end
  local near = #name > 3 and #name < 40 and core.nearest(name, tables.names_of(commands))
  if near then return ("There is no command %s; did you mean %s?"):format(shown(name), near) end
  return ("There is no command %s; this terminal has redis-cli, redis-server, sleep and a few more, which help lists."):format(shown(name))
end

local function refuse_pasted_prompt(line)
  local after, host, port = words.pasted_prompt(line)
  if not after then return end
  if shell.is_program(line:sub(after)) then refuse("%s is a prompt; enter the line without it.", shown(line:sub(1, after - 1))) end
  refuse("%s is the prompt of redis-cli, and this is the shell; first connect with redis-cli -c %s", shown(line:sub(1, after - 1)),
    addresses.example(host and addresses.find(host, port)).options)
end

-- The line with its continuation lines; nil after Ctrl-D.
local function read_command(process)
  local line, prompt = "", shell.PROMPT
  while true do
    local typed = process.read(prompt, "shell")
    if not typed then return nil end
    local corrected = words.corrected(typed)
    if corrected ~= typed then process.note(words.CORRECTED) end
    local start = #line <= limits.input_bytes and words.before_continuation(corrected)
    if not start then
      refuse_pasted_prompt(line .. corrected)
      local stages, problem = words.parse(line .. corrected)
      return stages or refuse("%s", problem), line .. corrected
    end
    line, prompt = line .. start, "> "
  end
end

local function filters_of(stages, first)
  local list = {}
  for i = first, #stages do
    local name = words.program(stages[i][1])
    if not filters[name] then refuse("After | this terminal has grep, head, tail and wc -l, but not %s.", shown(name)) end
    local filter = filters[name](stages[i])
    if i > 1 and filter.files[1] then
      refuse("%s reads the pipe here, so %s is one argument too many; put a pattern with spaces in quotes.", name, shown(filter.files[1]))
    end
    list[#list + 1] = filter
  end
  return list
end

local function execute(process)
  local stages, line = read_command(process)
  if not stages or #stages == 0 then return 0 end
  stages[1] = prefixes.strip(process, stages[1])
  local name = words.program(stages[1][1])
  local command = commands[name]
  if not command and not filters[name] then
    process.note(advice_for(name, line))
    return NOT_FOUND
  end
  if stages.is_background and command ~= servers.start then refuse "Only a server can run in the background; remove the &." end
  local list = filters_of(stages, command and 2 or 1)
  if #list == 0 then return command(process, stages[1]) or 0 end
  process.pipe, process.is_piped = pipe.new(process, list), true
  if command then command(process, stages[1]) end
  if not command and not files.read(process, name, list[1]) then return 1 end
  return process.pipe.close()
end

---@param process table
---@return integer status
function shell.run(process)
  local ok, result = core.protect(execute, process) ---@type boolean, any
  if process.is_interrupted then return INTERRUPTED end
  if ok then return result end
  process.interrupt() -- closes the connections of the command
  local refusal = type(result) == "table" and (result.refusal or result.failure)
  process.note(refusal or ("The command could not be completed: " .. tostring(result)))
  return refusal and shell.REFUSED or FAILED
end

return shell
