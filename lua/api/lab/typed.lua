-- This module collects the command lines that the learner has typed during a goal, as the argument for the goal's `check` function.
local object, session = require "base.object", require "terminal.session"

local typed = {}
local Typed, Line = object.strict_class("the argument of check", {}), object.strict_class("a typed line", { tool = true, node = true, reply = true })
local Request = object.strict_class("a request", { node = true, reply = true })

---@param request table of terminal.session
---@return table
local function fields_of(request)
  local words = request.words or {}
  return { node = request.node, words = words, command = (words[1] or ""):upper(), reply = request.reply, error = request.error or "" }
end

---@param entry table of session.history
---@return LabLine
local function line_of(entry)
  local line = fields_of(entry.requests[#entry.requests] or {})
  line.text, line.output, line.tool = entry.line, entry.output, entry.tool
  return setmetatable(line, Line)
end

---@return LabTyped
function typed.new()
  return setmetatable({ lines = {}, requests = {}, last = line_of { line = "", output = "", requests = {} } }, Typed)
end

---Adds the terminal's command lines that have finished since the last call, and returns whether there were any.
---@param self LabTyped
---@param skipped integer the entries of the history that precede the goal
---@return boolean has_grown
function typed.update(self, skipped)
  local before = #self.lines
  for i = skipped + before + 1, #session.history do
    local entry = session.history[i]
    self.last = line_of(entry)
    self.lines[#self.lines + 1] = self.last
    for _, request in ipairs(entry.requests) do self.requests[#self.requests + 1] = setmetatable(fields_of(request), Request) end
  end
  return #self.lines > before
end

---Returns a goal's initial list of typed lines: those typed since the previous goal was met. They can meet the goal, but get no feedback,
---because none counts as the line typed last.
---@param skipped integer
---@return LabTyped
function typed.ahead(skipped)
  local self = typed.new()
  local none = self.last
  typed.update(self, skipped)
  self.last = none
  return self
end

---Returns the length of the longest prefix of `lines` that matches the most recently typed lines.
---@param self LabTyped
---@param lines string[]
---@return integer
function typed.count_entered(self, lines)
  for count = math.min(#lines, #self.lines), 1, -1 do
    local same = 0
    while same < count and self.lines[#self.lines - count + same + 1].text == lines[same + 1] do same = same + 1 end
    if same == count then return count end
  end
  return 0
end

return typed
