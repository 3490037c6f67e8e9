-- This module builds the three hints of a lab task. The third hint has the command lines that solve it from the current state and prompt.
local errors, narration, session, typed = require "base.errors", require "narration", require "terminal.session", require "lab.typed"

local hints = {}
local LINES_MAX = 6
local TO_SHELL = { cli = "quit", question = "^C" }

---@param value any or a function that returns it
---@param input LabTyped
---@return any
function hints.resolve(value, input)
  if type(value) == "function" then return value(input) end
  return value
end

---Returns the solution as lines for the shell prompt, or no lines while the goal only needs time to pass.
---@param task table
---@param verdict table
---@param input LabTyped
---@return string[]
function hints.solution(task, verdict, input)
  if verdict.kind == "waiting" then return {} end
  local text, lines = verdict.lines or hints.resolve(task.solution, input) or "", {}
  if type(text) ~= "string" then errors.fail("goal: a solution must be a string of command lines, not %s", errors.shown(text)) end
  for line in text:gmatch "%S[^\r\n]*" do lines[#lines + 1] = line:gsub("%c", " "):gsub(" +$", "") end
  return lines
end

---@param lines string[]
---@return string[] lines preceded by the one that returns to the shell, if that is necessary
function hints.from_prompt(lines)
  local leave = TO_SHELL[select(2, session.prompt()) or "shell"]
  return leave and { leave, table.unpack(lines) } or lines
end

---@param task table
---@param verdict table
---@param input LabTyped
---@return string sentence
---@return string[] lines
local function third(task, verdict, input)
  if not session.prompt() then return "A command is running. Wait for it, or interrupt it with Ctrl+C.", {} end
  if verdict.kind == "waiting" then return "There is nothing to type now. Wait a moment.", {} end
  local lines = hints.solution(task, verdict, input)
  if #lines == 0 then return "The shortest way from here is Restart goal.", {} end
  local entered = typed.count_entered(input, lines)
  if entered > 0 and entered < #lines then return "Continue with:", { table.unpack(lines, entered + 1) } end
  lines = hints.from_prompt(lines)
  if task.is_evidence and not verdict.lines then return "Type this, and select the line in its output:", lines end
  if entered > 0 then return "If nothing changes, repeat this, or use Restart goal:", lines end
  if lines[1] == TO_SHELL.question then return "Answer the question, or cancel it with Ctrl+C and start again:", lines end
  return lines[1] == TO_SHELL.cli and "Leave redis-cli first:" or "Type:", lines
end

---@param task table
---@param verdict table
---@param input LabTyped
---@return string rows of the record
function hints.rows(task, verdict, input)
  local rows = {}
  for i = 1, 2 do rows[i] = "hint\t" .. narration.cell(hints.resolve(task.hints[i], input), "goal: hint " .. i) end
  local sentence, lines = third(task, verdict, input)
  rows[3] = "hint\t" .. sentence
  for i = 1, math.min(#lines, LINES_MAX) do rows[3 + i] = "line\t" .. lines[i] end
  return table.concat(rows, "\n")
end

return hints
