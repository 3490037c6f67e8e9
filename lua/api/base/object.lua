-- This module makes the objects that scenarios receive, such as nodes. Each is an empty, read-only table, which the API uses as a key to look up its state.
local errors, tables = require "base.errors", require "base.tables"
local fail, shown = errors.fail, errors.shown

local object = {}
local handle_count = 0

---Creates the metatable for one kind of API object, such as nodes. Its field `methods` holds the methods.
---@param name string
---@return table
function object.class(name)
  local class = { __name = name, __metatable = name, methods = {} }
  class.__tostring = function() return name end
  class.__concat = function(a, b) return tostring(a) .. tostring(b) end
  class.__newindex = function(self, key) fail("%s: %s cannot be set", tostring(self), shown(key)) end
  class.__index = function(_, key)
    return class.methods[key] or fail("a %s has no %s%s", name, shown(key), errors.hint(key, tables.names_of(class.methods)))
  end
  return class
end

---@param class table
---@return any handle
function object.new(class)
  local handle = setmetatable({}, class)
  handle_count = handle_count + 1
  tables.creation_order[handle] = handle_count
  return handle
end

---Returns a metatable that makes reading a missing field an error. Exempt are the keys of `may_be_nil`, and names that match the pattern may_be_nil[1].
---@param what string
---@param may_be_nil table?
---@return table
function object.strict_class(what, may_be_nil)
  return { __index = function(values, key)
    if type(key) ~= "string" or may_be_nil and (may_be_nil[key] or may_be_nil[1] and key:find(may_be_nil[1])) then return nil end
    local names = tables.names_of(values)
    for name in next, may_be_nil or {} do
      if type(name) == "string" then names[#names + 1] = name end
    end
    fail("%s has no %s%s", what, shown(key), errors.hint(key, names))
  end }
end

---@param values table
---@param what string
---@param may_be_nil table?
---@return any values
function object.strict(values, what, may_be_nil) return setmetatable(values, object.strict_class(what, may_be_nil)) end

return object
