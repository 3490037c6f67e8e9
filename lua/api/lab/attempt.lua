-- This module runs one attempt at a lab's goal: it checks the cluster, records feedback and hints, and types the solution if the run has no learner.
local core = require "core"
local duration, errors, narration = require "base.duration", require "base.errors", require "narration"
local hints, typed, verdicts = require "lab.hints", require "lab.typed", require "lab.verdicts"
local session, transcript = require "terminal.session", require "terminal.transcript"

local attempt = {}
local SECOND = duration.SECOND
attempt.POLL = SECOND // 20 -- the interval at which the learner's actions are polled
local CHECK_PERIOD = SECOND // 4
local WAIT_MARGIN = 70 * SECOND -- the learner is told that waiting has not helped this long after the expected time; over CLUSTER FORGET's 60 s ban
local SOLUTION_TIMEOUT = 600 * SECOND

---Writes a LAB record, unless the last one of this kind had the same rows.
---@param self table
---@param kind string
---@param rows string
local function show(self, kind, rows)
  if (self.shown[kind] or "") ~= rows then core.note("lab", 0, kind, rows) end
  self.shown[kind] = rows
end

---@param self table
---@param index integer
local function begin_task(self, index)
  local task = self.tasks[index]
  self.index, self.task, self.shown, self.verdict, self.entered, self.partial_proof = index, task, {}, verdicts.of(), nil, nil
  show(self, "task", "text\t" .. task.text .. (task.is_evidence and "\nevidence\ttrue" or "") .. (task.is_concealed and "\nconcealed\ttrue" or ""))
end

---Judges whether the learner has met the goal, after checking the rule that must hold throughout the lab. If the goal asks to find evidence in
---the output and then to repair the cluster, the repair alone suffices, because it can destroy the evidence.
---@param self table
---@return table verdict
local function judge(self)
  local verdict = verdicts.of(self.rule(self.input))
  if verdict.text then return verdict end
  local last = self.tasks[#self.tasks]
  if last.is_evidence then return verdicts.of(self.is_proven) end
  verdict = verdicts.of(last.check(self.input))
  self.first_verdict = self.first_verdict or verdict
  if self.task.is_evidence and verdict.kind == "progress" and self.first_verdict.kind == "open" then begin_task(self, #self.tasks) end
  if self.task.is_evidence and (verdict.kind == "open" or verdict.kind == "progress") then return verdicts.of() end
  return verdict
end

---@param self table
local function update_verdict(self)
  local verdict = judge(self)
  if verdict.kind ~= "waiting" then
    self.wait = nil
  elseif not self.wait or self.wait.text ~= verdict.text then
    self.wait = { text = verdict.text, last = core.now() + verdict.span }
  elseif core.now() > self.wait.last + WAIT_MARGIN then
    verdict = verdicts.of(verdicts.miss "Waiting has not helped. Look at `CLUSTER NODES`, or use Restart goal.", "")
  end
  if verdict.text and self.verdict.text and verdict.text ~= self.verdict.text then self.answer = nil end
  self.verdict = verdict
end

---@param self table
local function show_feedback(self)
  local verdict = self.answer or not self.verdict.text and self.partial_proof or self.verdict
  local flags = (verdict.kind == "miss" and "" or "\ngood\ttrue") .. (verdict.ends_task and "\nprevious\ttrue" or "")
  show(self, "feedback", verdict.text and "text\t" .. verdict.text .. flags or "")
end

---@param self table
local function show_state(self)
  local wait = self.wait
  show(self, "hints", hints.rows(self.task, self.verdict, self.input))
  show_feedback(self)
  show(self, "wait", self.verdict.kind == "waiting" and self.verdict.span > 0 and "until\t" .. wait.last + (core.now() > wait.last and WAIT_MARGIN or 0) or "")
end

---@param self table
---@param line string
---@return table verdict
local function judge_evidence(self, line)
  local printed = line:match "%f[%d]1(:[MSC] %d.*)" or line -- ignores the process ID 1 at the start of a log line from saved work; the terminal shows other IDs
  for i = #self.input.lines, self.earlier_lines + 1, -1 do
    if self.input.lines[i].output:find(printed, 1, true) then
      local result = self.task.check(line, self.input.lines[i]) or verdicts.miss "This line does not show it. Try another line, or another command."
      return verdicts.of(type(result) == "string" or result) -- a string, such as the result of line:match, counts as true
    end
  end
  if not session.prompt() then return verdicts.miss "End the running command with Ctrl+C, then select the line again." end
  return verdicts.miss "Select a line that a command has printed during this goal. Advice from the terminal does not count."
end

---@param self table
local function take_evidence(self)
  local line = self.selected:match "%S.*%S" or self.selected
  self.selected = nil
  if not self.task.is_evidence then return end
  self.answer = judge_evidence(self, line)
  if self.answer.kind == "progress" then self.partial_proof = self.answer end
  if self.answer.kind ~= "met" then return end
  self.answer = verdicts.progress(hints.resolve(self.task.why, self.input) or "Correct.")
  self.answer.ends_task = true
  show_feedback(self) -- records the confirmation now, for a text transcript; the window shows it again with the goal's next task
  if self.index < #self.tasks then begin_task(self, self.index + 1) else self.is_proven = true end
end

---Types the lab's own solution for the current task (one part of a goal) into the terminal, unless it has just typed the same lines.
---@param self table
local function solve(self)
  local lines = hints.solution(self.task, self.verdict, self.input)
  local text = table.concat(lines, "\n")
  if text == self.entered then return end
  self.entered = text
  if text == "" then return end
  local output = session.terminal(table.concat(hints.from_prompt(lines), "\n"))
  typed.update(self.input, self.skipped)
  self.answer = nil
  for line in (self.task.is_evidence and output or ""):gmatch "[^\r\n]+" do
    if not self.selected and judge_evidence(self, line).kind == "met" then self.selected = line end
  end
end

---@param self table
local function fail_unsolved(self)
  errors.fail("goal %s: its solution has not met it after %s; %s", errors.shown(self.name), duration.from_ns(SOLUTION_TIMEOUT),
    self.verdict.text and "the check says: " .. self.verdict.text
    or "correct solution or check (the last output was " .. errors.shown(self.input.last.output:sub(-200):match "([^\n]*)%s*$") .. ")")
end

---Updates the verdict on the goal, but only between commands, because the intermediate states of a running redis-cli --cluster must not be judged.
---@param self table
---@param has_new_line boolean
local function refresh(self, has_new_line)
  local prompt, kind = session.prompt()
  if has_new_line then self.answer = nil end
  if self.selected then take_evidence(self) end
  if prompt and kind ~= "question" then update_verdict(self) else self.verdict = verdicts.of(nil, self.verdict.lines) end
end

---Runs until the goal is met or has failed. Meanwhile the caller may set self.selected to an output line that the learner has selected as evidence, and
---self.solves_since to have the solution typed.
---@param self table { name, tasks, why, rule, skipped = entries of the history that belong to earlier goals }
---@return boolean is_met
---@return string text the explanation, or the reason of the failure
function attempt.run(self)
  if self.tasks[1].is_concealed then self.skipped = #session.history end -- if the goal hides the cluster's state, lines that were typed before it do not count
  self.input, self.earlier_lines = typed.ahead(self.skipped), #session.history - self.skipped
  if self.tasks[1].is_concealed and session.history[1] then transcript.note("--- " .. self.name .. ": the output above is out of date ---") end
  begin_task(self, 1)
  show_state(self)
  local next_check, next_entry = 0, core.now() + SECOND
  while true do
    local has_new_line = typed.update(self.input, self.skipped)
    if has_new_line or self.selected or core.now() >= next_check then
      refresh(self, has_new_line)
      if self.verdict.kind == "met" then return true, narration.cell(hints.resolve(self.why, self.input), "goal: why") end
      if self.verdict.kind == "failed" then return false, self.verdict.text end
      show_state(self)
      next_check = core.now() + CHECK_PERIOD
    end
    if self.solves_since and core.now() >= next_entry then
      if core.now() > self.solves_since + SOLUTION_TIMEOUT then fail_unsolved(self) end
      solve(self)
      next_check, next_entry = 0, core.now() + SECOND
    end
    core.sleep(attempt.POLL)
  end
end

return attempt
