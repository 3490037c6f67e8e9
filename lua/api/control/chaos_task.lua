-- What the tasks of `serve --chaos` share: their output, and their waits.
local core = require "core"
local duration, narration = require "base.duration", require "narration"

local task = { is_stopped = false }
local POLL = 20 * duration.MILLISECOND

---@param text string a format
---@param ... any
function task.announce(text, ...) narration.say("%s", "chaos: " .. text:format(...)) end

---Returns the last value of the condition.
---@param condition fun(): any
---@param limit integer ns
---@return any
function task.await(condition, limit)
  local deadline = core.now() + limit
  while not condition() and core.now() < deadline do core.sleep(POLL) end
  return condition()
end

---Waits, but not beyond the end of the command.
---@param span integer ns
function task.hold(span) task.await(function() return task.is_stopped end, span) end

return task
