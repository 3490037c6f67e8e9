-- Validates the arguments of public functions. Each check raises an error at the line of the scenario.
local core = require "core"
local errors, suggestions, tables = require "base.errors", require "base.suggestions", require "base.tables"
local fail, shown = errors.fail, errors.shown

local check = {}

---@param value any
---@param what string
---@param example string?
function check.callback(value, what, example)
  if type(value) ~= "function" then
    fail("%s expects a function%s, not %s", what, example and ", as in " .. example or "", shown(value))
  end
end

---@param value any
---@param low integer
---@param high integer
---@param what string
---@return integer
function check.integer(value, low, high, what)
  if type(value) ~= "number" or not (value >= low and value <= high and value % 1 == 0) then
    fail("%s must be an integer from %d to %d, not %s", what, low, high, shown(value))
  end
  return value | 0
end

---Converts a fraction such as 0.1 or "10%" to parts per million.
---@param value any
---@param what string
---@return integer ppm
function check.fraction(value, what)
  local number = value
  if type(value) == "string" then
    number = tonumber((value:match("^%s*([%d%.]+)%s*%%%s*$")))
    if number then number = number / 100 end
  end
  if type(number) ~= "number" or not (number >= 0 and number <= 1) then
    fail("%s must be a number from 0 to 1 or a percentage such as \"5%%\", not %s", what, shown(value))
  end
  return math.floor(number * 1000000 + 0.5)
end

local BYTES = { [""] = 1, K = 1000, M = 1000000, G = 1000000000 }

---@param value any
---@param what string
---@return integer bytes_per_second
function check.rate(value, what)
  local number = value
  if type(value) == "string" then
    local digits, unit = value:match("^%s*([%d%.]+)%s*([KMG]?)B%s*$")
    number = tonumber(digits)
    if number then number = number * BYTES[unit] end
  end
  if type(number) == "number" and number >= 1000 and number < 1e15 then return math.floor(number) end
  fail("%s must be at least 1000 bytes per second, as a number or a string such as \"10MB\", not %s", what, shown(value))
end

---Checks a table of options against `allowed`, which maps each name to its Lua type or "any". `kind` selects the advice for misspelt names in suggestions.lua.
---@param given any
---@param allowed table<any, string>
---@param what string
---@param kind string?
function check.options(given, allowed, what, kind)
  if type(given) ~= "table" or core.meta(given) then fail("%s expects a table { ... }, not %s", what, shown(given)) end
  for _, key in ipairs(tables.sorted_keys(given)) do
    local want, value = allowed[key], given[key]
    if type(key) == "number" and want == nil then
      fail("%s: the value %s has no option name; write decimal numbers with a point, as in 2.5", what, shown(value))
    end
    local names = want == nil and tables.names_of(allowed)
    if names then fail("%s: unknown option %s%s", what, shown(key), kind and suggestions.hint(kind, key, names) or errors.hint(key, names)) end
    if want ~= "any" and type(value) ~= want then fail("%s: %s must be a %s, not %s", what, key, want, shown(value)) end
  end
end

---Checks the types of the known options, and accepts other names, which may be directives of redis.conf.
---@param options table
---@param allowed table<string, string>
---@param what string
function check.types(options, allowed, what)
  for name, want in pairs(allowed) do
    if options[name] ~= nil and want ~= "any" and type(options[name]) ~= want then
      fail("%s: %s must be a %s, not %s", what, name, want, shown(options[name]))
    end
  end
end

---@param value any
---@param what string
---@param example string
function check.table(value, what, example)
  if type(value) ~= "table" or core.meta(value) then fail("%s expects a table, as in %s, not %s", what, example, shown(value)) end
end

---@param name string
---@param what string
function check.name(name, what)
  if name:find("^[%a_\x80-\xff][%w_\x80-\xff]*$") then return end
  fail("%s: the name %s must start with a letter and contain only letters, digits and _", what, shown(name))
end

---Raises an error if a fault is given a duration, as in isolate(c.n1, "5s"). Lua would silently ignore that extra argument.
---@param what string
---@param example string
---@param ... any
function check.no_duration(what, example, ...)
  if select("#", ...) > 0 then fail("%s does not take a duration; write %s", what, example) end
end

return check
