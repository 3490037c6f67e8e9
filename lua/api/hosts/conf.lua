-- Builds a node's redis.conf from its options and included files.
local core = require "core"
local duration, errors = require "base.duration", require "base.errors"
local suggestions, tables = require "base.suggestions", require "base.tables"
local fail, shown, format = errors.fail, errors.shown, string.format

local redis_conf = {}

-- The directives that are durations, with their unit in redis.conf, so that each accepts "5s".
local times = {
  ["cluster-node-timeout"] = duration.MILLISECOND, ["repl-timeout"] = duration.SECOND, ["repl-ping-replica-period"] = duration.SECOND, ["repl-ping-slave-period"] = duration.SECOND,
  ["repl-diskless-sync-delay"] = duration.SECOND, ["repl-backlog-ttl"] = duration.SECOND, ["min-replicas-max-lag"] = duration.SECOND, ["min-slaves-max-lag"] = duration.SECOND,
  ["shutdown-timeout"] = duration.SECOND, ["cluster-manual-failover-timeout"] = duration.MILLISECOND, ["cluster-blacklist-ttl"] = duration.SECOND,
}

local function directive_value(name, value, what)
  local unit = times[name]
  if unit and (duration.is(value) or type(value) == "string" and not value:find("^%s*%d+%s*$")) then
    local ns = duration.to_ns(value, what)
    if ns % unit ~= 0 then fail("%s: %s is not a whole number of %s, as redis.conf requires", what, shown(value), unit == duration.MILLISECOND and "milliseconds" or "seconds") end
    return ns // unit
  end
  if type(value) == "boolean" then return value and "yes" or "no" end
  if type(value) == "number" and value == math.floor(value) and value >= 0 and value < 1e15 then return format("%d", value) end
  if type(value) == "string" and not value:find("[\r\n]") then return value end
  fail("%s must be a string, an integer or a boolean, not %s", what, shown(value))
end

-- Rejects a value such as "5s" or 5000 for the directive `timeout` (idle clients, in seconds), because the user probably meant node_timeout.
local function check_timeout(value, what)
  if type(value) == "number" and (value < 1000 or value % 1000 ~= 0) then return end
  fail("%s is the idle timeout of clients, in seconds; for failure detection set node_timeout, as in node_timeout = \"5s\"", what)
end

-- For error messages: the text of a redis.conf with its includes expanded -> where each line came from, such as "common.conf, line 3".
local conf_origins = {}

local function base_name(path) return path:match("[^/\\]*$") end

-- The names among `files` that a path matches, in order: the path itself, its base name, or a pattern with * and ?.
local function files_of(files, path)
  if files[path] then return { path } end
  local pattern = "^" .. base_name(path):gsub("[%^%$%(%)%%%.%[%]%+%-]", "%%%0"):gsub("%*", ".*"):gsub("%?", ".") .. "$"
  local found = {}
  for _, name in ipairs(tables.sorted_keys(files)) do
    if base_name(name):find(pattern) then found[#found + 1] = name end
  end
  return found
end

---Returns the redis.conf that a node gets. Under `serve --announce NAME`, a cluster-announce-ip line is appended.
---@param text string
---@return string
function redis_conf.with_real_name(text)
  local name = core.real_name()
  return name and format("%s\ncluster-announce-ip %s\n", text, name) or text
end

---Returns a redis.conf with which a release that protects the bus port starts. Only a file that has `cluster-enabled` needs a line for that.
---@param text string
---@return string
function redis_conf.with_open_bus(text)
  local function has(name) return ("\n" .. text:lower()):find("\n%s*" .. name:gsub("%-", "%%-") .. "%s") end
  if not has "cluster-enabled" or has "cluster-bus-port-protected-mode" then return text end
  return text .. "\ncluster-bus-port-protected-mode no\n"
end

---Replaces `include` and `aclfile` with the lines of the named files.
---@param text string
---@param files table<string, string>?
---@param what string
---@return string
function redis_conf.expand(text, files, what)
  if not files then return text end
  local lines, origins, open = {}, {}, {}
  local function add(chars, name)
    if open[name] then fail("%s: %s includes itself", what, name) end
    open[name] = true
    local number = 0
    for line in (chars:gsub("\r", "") .. "\n"):gmatch "([^\n]*)\n" do
      number = number + 1
      local word, path = line:match "^%s*(%a+)%s+[\"']?([^\"']-)[\"']?%s*$"
      word = word and word:lower()
      local found = (word == "include" or word == "aclfile") and files_of(files, path) or {}
      for _, each in ipairs(found) do add(files[each], each) end
      if #found == 0 then lines[#lines + 1], origins[#lines + 1] = line, name .. ", line " .. number end
    end
    open[name] = nil
  end
  add(text, "redis.conf")
  local whole_text = table.concat(lines, "\n")
  conf_origins[whole_text] = origins
  return whole_text
end

local function check_files(files, what)
  if files == nil then return end
  if type(files) ~= "table" or core.meta(files) then fail("%s: files must be a table, as in files = { [\"common.conf\"] = [[...]] }, not %s", what, shown(files)) end
  for _, name in ipairs(tables.sorted_keys(files)) do
    if type(name) ~= "string" or type(files[name]) ~= "string" then fail("%s: files must map file names to strings, as in [\"common.conf\"] = [[...]]", what) end
  end
end

---Converts a line number of the expanded text to the file and line that it came from.
---@param err string
---@param conf string
---@return string
function redis_conf.locate_error(err, conf)
  for text, origins in pairs(conf_origins) do
    if conf:sub(1, #text) == text then
      return (err:gsub("^line (%d+)", function(number) return origins[tonumber(number)] end))
    end
  end
  return err
end

---Returns the port of a cluster's first node, if all nodes share the option `ip` and get consecutive ports from the option `port` on.
---Otherwise, or with `tls_port`, it returns nil: `port` is then the ordinary directive of redis.conf.
---@param options table
---@return any
function redis_conf.first_port(options)
  if options.ip and options.tls_port == nil and options.port ~= 0 then return options.port end
end

---Returns the text of a redis.conf made from the options of a node. Every option that is not in `known` is taken as a directive.
---@param options table
---@param what string
---@param known table<string, string>
---@return string
function redis_conf.from_options(options, what, known)
  local lines = {}
  check_files(options.files, what)
  if options.conf then lines[1] = redis_conf.expand(options.conf, options.files, what) end
  for _, key in ipairs(tables.sorted_keys(options)) do
    if known[key] == nil and not (key == "port" and redis_conf.first_port(options)) then
      if type(key) ~= "string" then fail("%s: unknown option %s", what, shown(key)) end
      local name, value, place = tostring(key):gsub("_", "-"), options[key], what .. ": " .. tostring(key)
      if name == "node-timeout" then
        name = "cluster-node-timeout"
        if type(value) == "number" then duration.to_ns(value, place) end
      end
      if name == "timeout" then check_timeout(value, place) end
      value = directive_value(name, value, place)
      local err = core.directive(name, value, options.profile)
      if err and err:find("^there is no directive") then
        local names, directive = { "node_timeout", "requirepass", table.unpack(tables.names_of(known)) }, err:match "did you mean '(.*)'"
        local advice = suggestions.hint("server option", key, names)
        if advice:find "^; valid" then
          -- Suggest a similar directive of redis.conf only if its length is close to that of the unknown option, as after a typing error.
          local is_slip = directive and math.abs(#directive - #key) <= 1 + #key // 10
          advice = is_slip and format("; did you mean \"%s\"?", (directive:gsub("-", "_"))) or advice .. ", and the directives of redis.conf"
        end
        fail("%s: unknown option %s%s", what, shown(key), advice)
      end
      if err then fail("%s: %s", what, err) end
      lines[#lines + 1] = name .. " " .. (value == "" and '""' or value)
    end
  end
  return table.concat(lines, "\n") .. "\n"
end

return redis_conf
