-- This module has the functions for output and waiting that the tasks of `serve --chaos` share.
local core = require "core"
local duration, narration = require "base.duration", require "narration"

local task = { is_stopped = false }
local POLL = 20 * duration.MILLISECOND

---@param text string a format
---@param ... any
function task.announce(text, ...) narration.say("%s", "chaos: " .. text:format(...)) end

---Polls until the condition holds or `limit` has passed, and returns the condition's last value.
---@param condition fun(): any
---@param limit integer ns
---@return any
function task.await(condition, limit)
  local deadline = core.now() + limit
  while not condition() and core.now() < deadline do core.sleep(POLL) end
  return condition()
end

---Waits for `span`, or until the chaos is stopped.
---@param span integer ns
function task.hold(span) task.await(function() return task.is_stopped end, span) end

return task
