-- The option `keys` of a cluster: how many keys each node starts with, and how much memory they take.
local check, errors = require "base.check", require "base.errors"
local machines, registry = require "hosts.machines", require "hosts.registry"
local fail, shown, format = errors.fail, errors.shown, string.format

local keys = {}
local KEYS_MAX = 4000000
local SIZED_KEYS_MAX, MEMORY_MAX, KEY_MEMORY_MIN = 1 << 32, 1 << 42, 32 -- as in sim/base/placeholder.h
local size_options = { count = "number", memory = "any", expiring = "number", overhead = "any" }

local function read_bytes(value, least, what)
  local bytes = machines.bytes_of(value)
  if bytes and bytes >= least and bytes <= MEMORY_MAX then return math.floor(bytes) end
  fail("%s must be from %d bytes to 4 TB, as a number or a string such as \"10GB\", not %s", what, least, shown(value))
end

-- Reads a number of keys, or a table such as { count = 1000, memory = "20MB" }.
local function read_size(option, what)
  if type(option) ~= "table" then return { count = check.integer(option, 0, KEYS_MAX, what) } end
  check.options(option, size_options, what)
  local count = check.integer(option.count, 0, SIZED_KEYS_MAX, what .. ": count")
  return { count = count, memory = read_bytes(option.memory, count * KEY_MEMORY_MIN, what .. ": memory"),
    expiring = check.integer(option.expiring or 0, 0, count, what .. ": expiring"),
    overhead = option.overhead and read_bytes(option.overhead, 0, what .. ": overhead") }
end

-- Divides the keys of a whole cluster among its nodes, like the slots. The overhead is that of each node.
local function divide(whole, slots)
  local sizes, total, before = {}, 0, 0
  for _, each in ipairs(slots) do total = total + each end
  for i, each in ipairs(slots) do
    local function part(amount) return amount * (before + each) // total - amount * before // total end
    local size = each > 0 and { count = part(whole.count), overhead = whole.overhead } or nil
    if size and size.count > 0 and whole.memory then
      size.memory = whole.memory // whole.count * size.count + part(whole.memory % whole.count)
      size.expiring = math.min(part(whole.expiring), size.count)
    end
    sizes[i] = size
    before = before + each
  end
  return sizes
end

local function read_sizes(option, names, slots)
  if type(option) ~= "table" or option.count or option.memory then
    return divide(read_size(option, "cluster: keys"), slots)
  end
  local sizes, places = {}, {}
  for i, name in ipairs(names) do places[name] = i end
  for name, size in pairs(option) do
    if not places[name] then fail("cluster: keys: unknown node %s%s", shown(name), errors.hint(name, names)) end
    sizes[places[name]] = read_size(size, "cluster: keys of " .. name)
  end
  return sizes
end

---Converts the option to each node's lines of a formed cluster's plan (sim/world/form_plan.h), without the host.
---@param option integer|table|nil A total, or the keys of each node, as in { n1 = 400, n2 = 600 }.
---@param names string[]
---@param slots integer[] The number of slots of each node.
---@return table<integer, string[]>
function keys.plan_lines(option, names, slots)
  local lines = {}
  for i, size in pairs(option ~= nil and read_sizes(option, names, slots) or {}) do
    local own = {}
    if size.count > 0 and size.memory then
      own[1] = format("keys %d %d %d", size.count, size.memory, size.expiring)
      registry.has_placeholders = true
    elseif size.count > 0 then
      own[1] = format("keys %d", size.count)
    end
    own[#own + 1] = size.overhead and format("overhead %d", size.overhead)
    lines[i] = own
  end
  return lines
end

return keys
