-- The option `keys` of a cluster: how many keys each node starts with, and how much memory they take.
local check, errors = require "base.check", require "base.errors"
local machines, registry = require "hosts.machines", require "hosts.registry"
local fail, shown, format = errors.fail, errors.shown, string.format

local keys = {}
local KEYS_MAX = 4000000
local SIZED_KEYS_MAX, MEMORY_MAX, KEY_MEMORY_MIN = 1 << 32, 1 << 42, 32 -- as in sim/base/placeholder.h
local size_options = { count = "number", memory = "any", expiring = "number", overhead = "any", slots = "table", unmeasured = "any" }

local function read_bytes(value, least, what)
  local bytes = machines.bytes_of(value)
  if bytes and bytes >= least and bytes <= MEMORY_MAX then return math.floor(bytes) end
  fail("%s must be from %d bytes to 4 TB, as a number or a string such as \"10GB\", not %s", what, least, shown(value))
end

-- Scales the rows { first slot, last slot, keys, bytes } to the size, so that a user can change that alone.
local function read_ranges(size, rows, what)
  local ranges, count, memory = {}, 0, 0
  for i, row in ipairs(rows) do
    if type(row) ~= "table" or #row ~= 4 then fail("%s: row %d must be { first slot, last slot, keys, bytes }, not %s", what, i, shown(row)) end
    local place = format("%s: row %d", what, i)
    local first = check.integer(row[1], 0, 16383, place .. ": the first slot")
    ranges[i] = { first, check.integer(row[2], first, 16383, place .. ": the last slot"),
      check.integer(row[3], 1, SIZED_KEYS_MAX, place .. ": the keys"), read_bytes(row[4], 1, place .. ": the bytes") }
    count, memory = count + ranges[i][3], memory + ranges[i][4]
  end
  if #ranges == 0 or size.count == 0 then return end
  local count_factor, memory_factor = size.count / count, size.memory / memory
  size.ranges, size.count, size.memory = ranges, 0, 0
  for _, range in ipairs(ranges) do
    range[3], range[4] = math.max(math.floor(range[3] * count_factor), 1), math.floor(range[4] * memory_factor)
    size.count, size.memory = size.count + range[3], size.memory + range[4]
  end
  size.expiring = math.min(size.expiring, size.count)
end

-- Reads a number of keys, or a table such as { count = 1000, memory = "20MB" }. The field `unmeasured` of the result has the bytes whose
-- slots are unknown, and is nil if even the size is.
local function read_size(option, what)
  if type(option) ~= "table" then return { count = check.integer(option, 0, KEYS_MAX, what) } end
  check.options(option, size_options, what)
  local count = check.integer(option.count, 0, SIZED_KEYS_MAX, what .. ": count")
  local least = count * KEY_MEMORY_MIN
  local size = { count = count, memory = read_bytes(option.memory or least, least, what .. ": memory"),
    expiring = check.integer(option.expiring or 0, 0, count, what .. ": expiring"),
    overhead = option.overhead and read_bytes(option.overhead, 0, what .. ": overhead") }
  read_ranges(size, option.slots or {}, what .. ": slots")
  size.unmeasured = option.memory and read_bytes(option.unmeasured or size.ranges and 0 or size.memory, 0, what .. ": unmeasured")
  return size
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
      size.unmeasured = whole.unmeasured and size.memory
    end
    sizes[i] = size
    before = before + each
  end
  return sizes
end

---Reads the option, and returns the size of each node that it gives keys.
---@param option integer|table|nil A total, or the keys of each node, as in { n1 = 400, n2 = 600 }.
---@param names string[]
---@param slots integer[] The number of slots of each node.
---@return table<integer, table>
function keys.read(option, names, slots)
  if option == nil then return {} end
  if type(option) ~= "table" or option.count or option.memory then
    local whole = read_size(option, "cluster: keys")
    if whole.ranges then fail("cluster: keys: slots belongs to a node, as in keys = { n1 = { ... } }") end
    return divide(whole, slots)
  end
  local sizes, places = {}, {}
  for i, name in ipairs(names) do places[name] = i end
  for name, size in pairs(option) do
    if not places[name] then fail("cluster: keys: unknown node %s%s", shown(name), errors.hint(name, names)) end
    sizes[places[name]] = read_size(size, "cluster: keys of " .. name)
  end
  return sizes
end

---Converts the sizes to each node's lines of a formed cluster's plan (sim/world/form_plan.h), without the host.
---@param sizes table<integer, table> As `read` returns them.
---@return table<integer, string[]>
function keys.plan_lines(sizes)
  local lines = {}
  for i, size in pairs(sizes) do
    local own = {}
    if size.count > 0 and size.memory then
      own[1] = format("keys %d %d %d", size.count, size.memory, size.expiring)
      for _, range in ipairs(size.ranges or {}) do own[#own + 1] = format("has %d %d %d %d", table.unpack(range)) end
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
