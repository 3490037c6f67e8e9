-- The arguments of redis-cli (redis-cli.c: parseOptions). Those of --cluster are left to terminal/tool.lua.
local errors, tables = require "base.errors", require "base.tables"
local limits, words = require "terminal.limits", require "terminal.words"

local options = {}
---@type table<string, any[]>
local FLAGS = {
  ["-c"] = { "follows", true }, ["-e"] = { "fails_on_error", true }, ["-2"] = { "resp3", false }, ["-3"] = { "resp3", true },
  ["--raw"] = { "format", "raw" }, ["--no-raw"] = { "format", "terminal" }, ["--no-auth-warning"] = { "omits_warning", true },
  ["--verbose"] = { "verbose", true }, ["--help"] = { "help", true },
}
local NOT_SIMULATED = { "-v", "--version", "-x", "-s", "--tls", "--askpass", "--csv", "--json", "--scan", "--pattern", "--stat", "--pipe", "--eval",
  "--rdb", "--bigkeys", "--memkeys", "--hotkeys", "--latency", "--latency-history" } -- common options of the real redis-cli

options.HELP = [[
Usage: redis-cli [OPTIONS] [COMMAND]
  -h HOST      IP address or node name
  -p PORT      port (default 6379)
  -c           follow MOVED and ASK
  -a PASSWORD  log in, also with --user
  -u URI       redis://user:pass@host:port
  -n DB        database number
  -r N -i S    repeat every S seconds
  -e           exit status 1 after an error
  -3           use RESP3
  --raw, --no-raw, --no-auth-warning
  --cluster help
Without a command it shows a prompt.]]

---@param word string
---@return integer?
function options.port(word)
  local port = word:find "^%d+$" and math.tointeger(tonumber(word))
  return port and port <= 65535 and port or nil
end

local function decoded(text) return (text:gsub("%%(%x%x)", function(hex) return string.char(tonumber(hex, 16)) end)) end

-- Each setter stores the value of an option. For an invalid value, it returns an explanation and the error of the real program.
local setters = {}
for option, field in pairs { ["-h"] = "host", ["-a"] = "password", ["--pass"] = "password", ["--user"] = "user" } do
  setters[option] = function(parsed, value) parsed[field] = value end
end

setters["-p"] = function(parsed, value)
  parsed.port = options.port(value)
  if not parsed.port then return "A port is a number, as in -p 7000; a host or a node name follows -h.", "Invalid server port." end
end

setters["-n"] = function(parsed, value)
  parsed.database = math.tointeger(tonumber(value))
  if not parsed.database then return "A database is a number, as in -n 0." end
end

setters["-r"] = function(parsed, value)
  parsed.repeats = math.tointeger(tonumber(value))
  if not parsed.repeats then return "-r takes the number of repetitions, as in -r 5." end
end

setters["-i"] = function(parsed, value)
  local seconds = tonumber(value)
  if not seconds or seconds < 0 or seconds > limits.sleep_seconds then return ("-i takes up to %d seconds, as in -i 0.5."):format(limits.sleep_seconds) end
  parsed.interval = math.floor(seconds * 1e9)
end

setters["-u"] = function(parsed, value)
  local scheme, rest = value:match "^(%a+)://(.*)"
  scheme = scheme and scheme:lower()
  if scheme ~= "redis" and (scheme ~= "valkey" or parsed.program ~= "valkey-cli") then
    return "A URI looks like redis://127.0.0.1:7000.", "Invalid URI scheme"
  end
  local login, place = rest:match "^([^@]*)@(.*)"
  if login then
    local user, password = login:match "^([^:]*):(.*)"
    parsed.user, parsed.password = user and user ~= "" and decoded(user) or nil, decoded(password or login)
  end
  local address, database = (place or rest):match "^([^/]*)/?(.*)"
  local host, port = address:match(address:find "^%[" and "^%[([^%]]*)%]?:?(.*)" or "^([^:]*):?(.*)")
  if host ~= "" then parsed.host = host end
  return port ~= "" and setters["-p"](parsed, port) or database ~= "" and setters["-n"](parsed, database) or nil
end

local function unrecognized(word)
  if tables.index_of(NOT_SIMULATED, word) then return nil, word .. " is not simulated; redis-cli --help lists the options that this terminal has." end
  local option, value = word:match "^(%-[hp])=?(%d[%d.]*)$"
  local sentence = setters[word] and word .. " needs a value."
    or option and ("Put a space before the value: %s %s"):format(option, errors.shortened(value, 40))
    or word:find "^%-%-?cluster" and "The cluster tool is called as redis-cli --cluster SUBCOMMAND; see redis-cli --cluster help."
    or "redis-cli --help lists the options that this terminal has."
  return nil, sentence, ("Unrecognized option or bad number of args for: '%s'"):format(word)
end

---@param arguments string[] beginning with the program
---@return table? parsed its `command` has the words of a request, its `tool` those after --cluster
---@return string? problem
---@return string? error as the real program prints it
function options.parse(arguments)
  local parsed, early, at = { program = words.program(arguments[1]), command = {} }, {}, 2
  local has_tool = tables.index_of(arguments, "--cluster") ~= nil
  while at <= #arguments do
    local word = arguments[at]
    if FLAGS[word] then
      parsed[FLAGS[word][1]] = FLAGS[word][2]
    elseif setters[word] and at < #arguments then
      local problem, real = setters[word](parsed, arguments[at + 1])
      if problem then return nil, problem, real end
      at = at + 1
    elseif word == "-h" then
      parsed.help = true
    elseif word == "--cluster" and not parsed.tool then
      parsed.tool = {}
    elseif parsed.tool or has_tool and (#early > 0 or word:find "^%-%-cluster%-") then
      table.insert(parsed.tool or early, word)
    elseif word:find "^%-" then
      return unrecognized(word)
    else
      table.move(arguments, at, #arguments, 1, parsed.command)
      break
    end
    at = at + 1
  end
  if parsed.tool and #parsed.tool == 0 then parsed.tool[1] = "help" end
  if parsed.tool then table.move(early, 1, #early, #parsed.tool + 1, parsed.tool) end
  return parsed
end

return options
