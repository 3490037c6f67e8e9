-- This module defines the verdicts that the check of a goal returns while the goal is not met: miss, progress, waiting and failed.
local duration, errors, narration = require "base.duration", require "base.errors", require "narration"

local verdicts = {}
local Verdict = {}

---@param kind string
---@param ... any a format and its values
---@return table
local function new(kind, ...)
  local text = narration.sentence("lab." .. kind, ...):gsub("%c", " ") -- the text may quote the learner's input
  return setmetatable({ kind = kind, text = text }, Verdict)
end

---@param text string
---@param ... any
---@return LabVerdict
function verdicts.miss(text, ...) return new("miss", text, ...) end

---@param text string
---@param ... any
---@return LabVerdict
function verdicts.progress(text, ...) return new("progress", text, ...) end

---@param text string
---@param ... any
---@return LabVerdict
function verdicts.failed(text, ...) return new("failed", text, ...) end

---@param time DurationLike
---@param text string
---@param ... any
---@return LabVerdict
function verdicts.waiting(time, text, ...)
  if text == nil then errors.fail "lab.waiting expects a duration and a sentence, as in lab.waiting(\"10s\", \"The election is running.\")" end
  local verdict = new("waiting", text, ...)
  verdict.span = duration.to_ns(time, "lab.waiting")
  return verdict
end

---Converts what a goal's `check` function has returned to a verdict. A true result has the kind "met", and a false one the kind "open".
---@param result any
---@param lines any what to type next, instead of the solution
---@return table
function verdicts.of(result, lines)
  if getmetatable(result) == Verdict then return { kind = result.kind, text = result.text, span = result.span, lines = lines } end
  if type(result) == "string" then
    errors.fail("goal: check returned the string %s; return true if the goal is met, or lab.miss(text) for feedback", errors.shown(result))
  end
  return { kind = result and "met" or "open", lines = lines }
end

return verdicts
