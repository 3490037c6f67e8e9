-- Virtual time and concurrent tasks. The event loop itself is in lua/host/tasks.c.
local core = require "core"
local check, duration, errors = require "base.check", require "base.duration", require "base.errors"
local object, tables = require "base.object", require "base.tables"
local fail = errors.fail
require "base.readers"

local scheduler = {}
local DEFAULT_TIMEOUT = 3600 * 1000000000

---@param time DurationLike
function scheduler.wait(time) core.sleep(duration.to_ns(time, "wait")) end

---@param condition fun(): any
---@param limit DurationLike?
---@return Duration? elapsed
function scheduler.wait_until(condition, limit)
  check.callback(condition, "wait_until", "wait_until(function() return c:converged() end, \"30s\")")
  if not core.returns(condition) then
    fail("wait_until: the function returns nothing; add return, as in wait_until(function() return c:converged() end, \"30s\")")
  end
  local start = core.now()
  local last = start + (limit == nil and DEFAULT_TIMEOUT or duration.to_ns(limit, "wait_until: the timeout"))
  local verdicts = {} -- a cache for core.poll, which skips calls of a condition that has no side effects; so this loop must have none either
  local result = condition()
  while not result do
    if core.poll(last, verdicts) then
      if limit == nil then fail("wait_until: the condition is still false after 1 h; pass a timeout, as in wait_until(f, \"30s\")") end
      return nil
    end
    result = condition()
  end
  if type(result) == "function" then require("mistakes").function_as_condition() end
  return duration.from_ns(core.now() - start)
end

local Task = object.class("task")
local stops = {} -- task -> the function that stops it
Task.__index = function(self, key)
  if key == "stop" then return stops[self] end
  fail("a task has only stop()%s", errors.hint(key, { "stop" }))
end

---@param stop function
---@return Task
function scheduler.new_task(stop)
  local task = object.new(Task)
  stops[task] = stop
  return task
end

---@param fn function
---@param ... any
function scheduler.spawn(fn, ...)
  check.callback(fn, "spawn", "spawn(function() ... end)")
  core.spawn(false, fn, ...)
end

---@param time DurationLike
---@param fn function
function scheduler.at(time, fn)
  local target = duration.to_ns(time, "at")
  check.callback(fn, "at", "at(\"10s\", function() ... end)")
  if target < core.now() then fail("at: %s is in the past; the current time is %s", duration.from_ns(target), duration.now()) end
  core.spawn(false, function()
    core.sleep(target - core.now())
    fn()
  end)
end

---@param time DurationLike
---@param fn fun(): boolean?
---@return Task
function scheduler.every(time, fn)
  local period = duration.to_ns(time, "every")
  if period == 0 then fail("every: the period must be greater than 0") end
  check.callback(fn, "every", "every(\"1s\", function() ... end)")
  local running = true
  core.spawn(true, function()
    while running do
      core.sleep(period)
      if running and fn() == false then return end
    end
  end)
  return scheduler.new_task(function() running = false end)
end

local finalizers = {}

---Calls `fn` once, when all tasks have ended.
---@param fn function
function scheduler.at_end(fn)
  if tables.index_of(finalizers, fn) then return end
  finalizers[#finalizers + 1] = fn
  core.at_end(function()
    local due = finalizers
    finalizers = {}
    for _, each in ipairs(due) do each() end
  end)
end

return scheduler
