-- Replacements for pairs and for functions of the table library. They are deterministic, and their work counts against the script's
-- instruction budget: Lua's own insert, remove and move can be made to loop forever in C.
local core = require "core"
local check, duration = require "base.check", require "base.duration"
local errors, tables = require "base.errors", require "base.tables"
local fail, shown = errors.fail, errors.shown

local stdlib = {}

---@param t table
---@return function, table, nil
function stdlib.pairs(t)
  if type(t) ~= "table" then fail("pairs expects a table, not %s", shown(t)) end
  local meta = core.meta(t)
  if tables.creation_order[t] and getmetatable(t) == "cluster" then fail("pairs expects a table, not a cluster; use c.nodes") end
  if tables.creation_order[t] or duration.is(t) then fail("pairs expects a table, not %s", shown(t)) end
  if type(meta) == "table" and rawget(meta, "__pairs") then return meta.__pairs(t) end
  local keys, at = tables.sorted_keys(t), 0
  return function()
    local key, value
    repeat
      at = at + 1
      key = keys[at]
      if key ~= nil then value = rawget(t, key) end
    until key == nil or value ~= nil
    return key, value
  end, t, nil
end

local function check_list(value, what)
  if type(value) ~= "table" or tables.creation_order[value] then fail("%s expects a table, not %s", what, shown(value)) end
end

---@param list any[]
---@param before function?
function stdlib.sort(list, before)
  check_list(list, "table.sort")
  if before ~= nil then check.callback(before, "table.sort") end
  tables.sort(list, before)
end

---@param list any[]
---@param ... any
function stdlib.insert(list, ...)
  check_list(list, "table.insert")
  local count, size = select("#", ...), #list
  if count == 1 then
    list[size + 1] = (...)
  elseif count == 2 then
    local at, value = ...
    at = check.integer(at, 1, size + 1, "table.insert: the position")
    for i = size, at, -1 do list[i + 1] = list[i] end
    list[at] = value
  else
    fail("table.insert expects a table, an optional position and a value")
  end
end

---@param list any[]
---@param at integer?
---@return any
function stdlib.remove(list, at)
  check_list(list, "table.remove")
  local size = #list
  if at == nil then at = size else at = check.integer(at, size == 0 and 0 or 1, size + 1, "table.remove: the position") end
  local value = list[at]
  for i = at, size - 1 do list[i] = list[i + 1] end
  if at <= size then list[size] = nil end
  return value
end

---@param from any[]
---@param first integer
---@param last integer
---@param at integer
---@param to any[]?
---@return any[]
function stdlib.move(from, first, last, at, to)
  check_list(from, "table.move")
  to = to or from
  check_list(to, "table.move")
  first, last = check.integer(first, -1000000, 1000000, "table.move"), check.integer(last, -1000000, 1000000, "table.move")
  at = check.integer(at, -1000000, 1000000, "table.move")
  if at > first and to == from then
    for i = last - first, 0, -1 do to[at + i] = from[first + i] end
  else
    for i = 0, last - first do to[at + i] = from[first + i] end
  end
  return to
end

return stdlib
