-- Deterministic sorting and key order, and helpers for lists. Lua's own pairs visits keys in a different order in every run, and its
-- table.sort reads the clock to choose a pivot.
local core = require "core"
local format = string.format

local tables = {}
tables.creation_order = {} -- API object, such as a node -> its rank in the order of creation, for sorting

---Sorts a list with a stable merge sort. Unlike with table.sort, the comparison `before` may yield, as wait() does.
---@param list any[]
---@param before (fun(a, b): boolean)?
function tables.sort(list, before)
  local count, width = #list, 1
  local from, to = list, {}
  while width < count do
    for low = 1, count, 2 * width do
      local middle, high = low + width, low + 2 * width
      if middle > count + 1 then middle = count + 1 end
      if high > count + 1 then high = count + 1 end
      local a, b = low, middle
      for at = low, high - 1 do
        local take_b = a >= middle
        if not take_b and b < high then
          if before then take_b = before(from[b], from[a]) else take_b = from[b] < from[a] end
        end
        if take_b then
          to[at] = from[b]
          b = b + 1
        else
          to[at] = from[a]
          a = a + 1
        end
      end
    end
    from, to = to, from
    width = 2 * width
  end
  if from ~= list then
    for i = 1, count do list[i] = from[i] end
  end
end

local function rank(key)
  local kind = type(key)
  if kind == "number" then return 1, key end
  if kind == "string" then return 2, key end
  if kind == "boolean" then return 3, key and 1 or 0 end
  if tables.creation_order[key] then return 4, tables.creation_order[key] end
  if getmetatable(key) == "duration" then return 5, key.ns end
  core.fail(format("pairs cannot order keys of type %s; use numbers, strings or nodes as keys", kind))
end

---Compares two table keys. The order is: numbers, strings, booleans, API objects (such as nodes) in the order of creation, durations.
---@param a any
---@param b any
---@return boolean
function tables.key_before(a, b)
  local kind_a, value_a = rank(a)
  local kind_b, value_b = rank(b)
  if kind_a ~= kind_b then return kind_a < kind_b end
  return value_a < value_b
end

-- A metatable has a function under this key if some fields of its table are computed only on demand. The function stores them in the table.
tables.COMPLETE = {}

---Makes sure that a table has all its fields, before they are listed.
---@param t table
function tables.complete(t)
  local meta = core.meta(t)
  local complete = meta and rawget(meta, tables.COMPLETE)
  if complete then complete() end
end

---@param t table
---@return any[]
function tables.sorted_keys(t)
  tables.complete(t)
  local keys, count, in_order = {}, 0, true
  for key in next, t do
    count = count + 1
    keys[count] = key
    in_order = in_order and key == count
  end
  if not in_order then tables.sort(keys, tables.key_before) end
  return keys
end

---Returns the keys of the table that are strings, sorted.
---@param t table
---@return string[]
function tables.names_of(t)
  local names = {}
  for key in next, t do
    if type(key) == "string" then names[#names + 1] = key end
  end
  tables.sort(names)
  return names
end

---@param list any[]
---@param value any
---@return integer?
function tables.index_of(list, value)
  for i, each in ipairs(list) do
    if each == value then return i end
  end
end

---@param list any[]
---@param value any
---@return any removed
function tables.remove(list, value)
  local at = tables.index_of(list, value)
  return at and table.remove(list, at)
end

---@param list any[]
---@param keep fun(element: any): any
---@return any[]
function tables.filter(list, keep)
  local kept = {}
  for _, each in ipairs(list) do
    if keep(each) then kept[#kept + 1] = each end
  end
  return kept
end

---@param list any[]
---@param matches fun(element: any): any
---@return any first
function tables.find(list, matches)
  for _, each in ipairs(list) do
    if matches(each) then return each end
  end
end

---@param list any[]
---@param convert fun(element: any): any
---@return any[]
function tables.map(list, convert)
  local converted = {}
  for i, each in ipairs(list) do converted[i] = convert(each) end
  return converted
end

---Groups ascending numbers into ranges of consecutive ones, each as { first, last }.
---@param numbers integer[]
---@return integer[][]
function tables.ranges(numbers)
  local ranges = {}
  for _, number in ipairs(numbers) do
    local last = ranges[#ranges]
    if last and last[2] == number - 1 then last[2] = number else ranges[#ranges + 1] = { number, number } end
  end
  return ranges
end

return tables
