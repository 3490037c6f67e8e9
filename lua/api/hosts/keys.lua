-- The option `keys` of a cluster: how many keys each node starts with.
local check, errors = require "base.check", require "base.errors"

local keys = {}
local KEYS_MAX = 4000000

---The number of keys of each node, from a total, which is divided like the slots, or from { n1 = 400, n2 = 600 }.
---@param option integer|table<string, integer>|nil
---@param names string[]
---@param slots integer[] The number of slots of each node.
---@return table<integer, integer>
function keys.of_nodes(option, names, slots)
  local list = {}
  if option == nil then return list end
  if type(option) ~= "table" then
    local count, total, done, before = check.integer(option, 0, KEYS_MAX, "cluster: keys"), 0, 0, 0
    for _, each in ipairs(slots) do total = total + each end
    for i, each in ipairs(slots) do
      done = done + each
      list[i] = total > 0 and count * done // total - before or 0
      before = before + list[i]
    end
    return list
  end
  local places = {}
  for i, name in ipairs(names) do places[name] = i end
  for name, count in pairs(option) do
    if not places[name] then errors.fail("cluster: keys: unknown node %s%s", errors.shown(name), errors.hint(name, names)) end
    list[places[name]] = check.integer(count, 0, KEYS_MAX, "cluster: keys of " .. name)
  end
  return list
end

return keys
