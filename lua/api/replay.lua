-- The block with which a saved scenario repeats a run of the window. lua/host/replay_block.c calls its actions when they are due.
local core = require "core"
local check, duration, errors = require "base.check", require "base.duration", require "base.errors"
local fail, shown = errors.fail, errors.shown

local replay = {}
local pending = {} ---@type { time: integer, run: function? }[] the next action is the last entry

---The blocks of a file that was saved again stand in reverse order, so at equal times a later block goes first.
---@param time DurationLike
---@param run function?
local function schedule(time, run)
  local action, place = { time = duration.to_ns(time, "replay"), run = run }, #pending + 1
  core.replay_at(action.time) -- refuses a time that no run can reach
  while place > 1 and pending[place - 1].time < action.time do place = place - 1 end
  table.insert(pending, place, action)
  core.replay_at(pending[#pending].time)
end

---@param options ReplayOptions
function replay.replay(options)
  check.options(options, { edition = "number", seed = "number", settings = "table", actions = "table", ends = "any" }, "replay")
  if options.seed then core.save_seed(options.seed) end
  if core.save_edition(check.integer(options.edition or 1, 1, 1000, "replay: edition")) then core.rules() end
  for name, value in pairs(options.settings or {}) do
    if core.save_setting(tostring(name), tostring(value)) and name == "profile" then
      local err = core.rules(tostring(value))
      if err and (tostring(value):find "^redis" or tostring(value):find "^valkey") then fail("replay: %s", err) end
    end
  end
  if options.ends then schedule(options.ends) end
  local actions = options.actions or {}
  for i = #actions, 1, -1 do
    local action = actions[i]
    if type(action) ~= "table" or type(action[2]) ~= "function" then
      fail("replay: action %d must be a time and a function, as in { \"5s\", function() heal() end }, not %s", i, shown(action))
    end
    schedule(action[1], action[2])
  end
end

---Returns whether the source declares a local variable with this name. This only selects the advice of an error.
---@param name any
---@return boolean
local function is_declared(name)
  for list in core.source():gmatch "local%s+([%w_, ]+)" do
    for declared in list:gmatch "[%w_]+" do
      if declared == name then return true end
    end
  end
  return false
end

---Returns a global for an action. It gets the built-in functions even if the scenario has replaced one, such as `terminal`.
---@param name any
---@return any
local function global_of_action(_, name)
  local value = rawget(require "init", name) or rawget(core.scenario_globals, name)
  if value == nil and (name == "c" or name == "n1" or is_declared(name)) then
    fail("undefined variable %s; an action cannot see the local variables below it, so write function(c) to get the first cluster, "
      .. "or find(\"n1\") to get a host", shown(name))
  end
  return value or core.scenario_globals[name]
end
local globals = setmetatable({}, { __metatable = false, __newindex = core.scenario_globals, __index = global_of_action })

---@param action function
---@param ... any
function replay.perform(action, ...)
  core.share_globals(action, function() return globals end)
  action(...)
end

---@param cluster Cluster? the scenario's first cluster
function replay.perform_next(cluster)
  local action = table.remove(pending)
  core.replay_at(pending[1] and pending[#pending].time)
  if action.run then replay.perform(action.run, cluster) end
end

return replay
