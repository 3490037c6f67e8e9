-- The inputs of a run: values of --set, and the seed.
local core = require "core"
local duration, errors = require "base.duration", require "base.errors"
local narration = require "narration"
local fail, shown = errors.fail, errors.shown

local settings = {}
local BOOLEANS = { ["true"] = true, yes = true, y = true, on = true, ["1"] = true, ["false"] = false, no = false, n = false, off = false, ["0"] = false }

---@generic T
---@param name string
---@param default T
---@return T
function settings.setting(name, default)
  if type(name) ~= "string" then fail("setting expects a name, not %s", shown(name)) end
  narration.answer_keys.fixed_at_read[name] = narration.answer_keys.fixed_at_read[name] or narration.answer_keys.fixed
  local value = core.setting(name)
  if value == nil then return default end
  if type(default) == "number" then
    local number = tonumber(value)
    if not number then fail("--set %s=%s: expected a number, as in %s", name, value, default) end
    return math.tointeger(number) or number
  end
  local truth = BOOLEANS[value:lower()]
  if type(default) == "boolean" then
    if truth == nil then fail("--set %s=%s: expected true or false", name, value) end
    return truth
  end
  if default == nil and truth == false and #value > 1 then -- 0 and n are more likely a number and a letter
    core.warn(core.caller(), ("--set %s=%s gives a string, which Lua treats as true"):format(name, value),
      ("for a boolean, give a default, as in setting(%s, false)"):format(shown(name)))
  end
  if duration.is(default) then return duration.from_ns(duration.to_ns(value, "--set " .. name)) end
  return value
end

---@param number integer
function settings.reseed(number)
  if type(number) ~= "number" or number % 1 ~= 0 or number < 0 or number > 4294967295 then
    fail("reseed expects an integer from 0 to 4294967295, not %s", shown(number))
  end
  core.reseed(math.tointeger(number))
end

return settings
