-- Directives of redis.conf among the options of nodes.

-- Those that are times, with their unit in redis.conf, so that "5s" can be written for all of them.
local MS, S = 1000000, 1000000000
local times = {
  ["cluster-node-timeout"] = MS, ["repl-timeout"] = S, ["repl-ping-replica-period"] = S, ["repl-ping-slave-period"] = S,
  ["repl-diskless-sync-delay"] = S, ["repl-backlog-ttl"] = S, ["min-replicas-max-lag"] = S, ["min-slaves-max-lag"] = S,
  ["shutdown-timeout"] = S,
}

-- The value of a directive as redis.conf writes it.
local function directive_value(name, value, what)
  local unit = times[name]
  if unit and (is_span(value) or type(value) == "string" and not value:find("^%s*%d+%s*$")) then
    local ns = ns_of(value, what)
    if ns % unit ~= 0 then fail("%s: %s is not a whole number of %s, which redis.conf wants", what, shown(value), unit == MS and "milliseconds" or "seconds") end
    return ns // unit
  end
  if type(value) == "boolean" then return value and "yes" or "no" end
  if type(value) == "number" and value == floor(value) and value >= 0 and value < 1e15 then return format("%d", value) end
  if type(value) == "string" and not value:find("[\r\n]") then return value end
  fail("%s must be a text, a whole number, true or false, not %s", what, shown(value))
end

-- `timeout` is about idle clients, in seconds. "5s" and 5000 are what people mean for nodes.
local function check_timeout(value, what)
  if type(value) == "number" and (value < 1000 or value % 1000 ~= 0) then return end
  fail("%s closes clients that are idle for so many seconds; a node counts as dead after node_timeout, as in node_timeout = \"5s\"", what)
end

-- Other files of a redis.conf ------------------------------------------------------------------------------------

-- By host number: its redis.conf, as it was given, and the other files that this may include, by name.
local host_files = { conf = {}, others = {}, profile = {} }
do
-- Which line of which file a line of a put-together redis.conf was: text -> list of "common.conf, line 3".
local conf_origins = {}

local function base_name(path) return path:match("[^/\\]*$") end

-- The names among `files` that a path means, in order: the path itself, its last part, or a pattern with * and ?.
local function files_of(files, path)
  if files[path] then return { path } end
  local pattern = "^" .. base_name(path):gsub("[%^%$%(%)%%%.%[%]%+%-]", "%%%0"):gsub("%*", ".*"):gsub("%?", ".") .. "$"
  local found = {}
  for _, name in ipairs(sorted_keys(files)) do
    if base_name(name):find(pattern) then found[#found + 1] = name end
  end
  return found
end

-- A redis.conf with the lines of its other files in place of `include` and `aclfile`.
function host_files.put_in(text, files, what)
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
  local whole_text = concat(lines, "\n")
  conf_origins[whole_text] = origins
  return whole_text
end

function host_files.check(files, what)
  if files == nil then return end
  if type(files) ~= "table" or meta_of(files) then fail("%s: files must be a table, as in files = { [\"common.conf\"] = [[...]] }, not %s", what, shown(files)) end
  for _, name in ipairs(sorted_keys(files)) do
    if type(name) ~= "string" or type(files[name]) ~= "string" then fail("%s: files has names and texts, as in [\"common.conf\"] = [[...]]", what) end
  end
end

-- What is wrong with line 12 of the whole is wrong with line 3 of one of its files.
function host_files.own_line(wrong, conf)
  for text, origins in pairs(conf_origins) do
    if conf:sub(1, #text) == text then
      return (wrong:gsub("^line (%d+)", function(number) return origins[tonumber(number)] end))
    end
  end
  return wrong
end
end

-- redis.conf lines of the directives among the options; `known` are the other options.
local function conf_of(options, what, known)
  local lines = {}
  host_files.check(options.files, what)
  if options.conf then lines[1] = host_files.put_in(options.conf, options.files, what) end
  for _, key in ipairs(sorted_keys(options)) do
    if known[key] == nil and not (key == "port" and options.ip) then -- that is the port of the first node
      if type(key) ~= "string" then fail("%s does not know %s", what, shown(key)) end
      local name, value, place = tostring(key):gsub("_", "-"), options[key], what .. ": " .. tostring(key)
      if name == "node-timeout" then
        name = "cluster-node-timeout"
        if type(value) == "number" then ns_of(value, place) end
      end
      if name == "timeout" then check_timeout(value, place) end
      value = directive_value(name, value, place)
      local wrong = core.directive(name, value)
      if wrong and wrong:find("^there is no directive") then
        local names, directive = { "node_timeout", "requirepass", unpack(names_of(known)) }, wrong:match "did you mean '(.*)'"
        local advice = better("server option", key, names)
        if advice:find "^; valid" then
          -- A directive is suggested only for a slip of the pen, not for another word that begins alike.
          local is_slip = directive and math.abs(#directive - #key) <= 1 + #key // 10
          advice = is_slip and format("; did you mean \"%s\"?", (directive:gsub("-", "_"))) or advice .. ", and the directives of redis.conf"
        end
        fail("%s does not know %s%s", what, shown(key), advice)
      end
      if wrong then fail("%s: %s", what, wrong) end
      lines[#lines + 1] = name .. " " .. (value == "" and '""' or value)
    end
  end
  return concat(lines, "\n") .. "\n"
end
