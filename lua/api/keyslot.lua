-- The hash slot of a key.
local core = require "core"
local errors = require "base.errors"
local fail, shown = errors.fail, errors.shown

local keyslot = {}

---@param key Key
---@return integer
function keyslot.hash_of(key)
  if type(key) ~= "string" and type(key) ~= "number" then fail("hash_of expects a key, not %s", shown(key)) end
  return core.hash_of(tostring(key))
end

---@param key Key
---@return integer slot
---@return string hashed_part
function keyslot.slot_of(key)
  if type(key) ~= "string" and type(key) ~= "number" then fail("slot_of expects a key, not %s", shown(key)) end
  return core.slot_of(tostring(key))
end

return keyslot
