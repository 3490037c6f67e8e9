-- This module is the interface through which lua/host/judge.c and grade.c grade answers. They identify a question by its number in the run.
local duration, errors, narration = require "base.duration", require "base.errors", require "narration"
local judge, list, quantities, words = require "questions.judge", require "questions.list", require "questions.quantities", require "questions.words"

local grader = {}

---@param asks_retired boolean
function grader.begin(asks_retired)
  list.is_grading = true
  if asks_retired then require("base.scheduler").at_end(require("retired").ask_all) end
end

---@return boolean
function grader.names_predictions() return narration.names_predictions end

---@param number integer
---@param given string
---@return Grade
function grader.read(number, given) return judge.read(list.all[number], given) end

---Grades an answer to question `number`. If the question also asks for a forecast of the outcome, an answer without one is refused; only --set, which earns no points, may omit it.
---@param number integer
---@param given string
---@return Grade
function grader.judge(number, given)
  local asked = list.all[number]
  if asked.forecast and not judge.read(asked, given).try.letter then
    judge.refuse(asked, given, "the forecast is missing; add @ and its label, number or letter")
  end
  return judge.answer(asked, given)
end

---@param number integer
---@param card integer
---@param pick integer
---@return Grade
function grader.judge_choice(number, card, pick)
  local asked = list.all[number]
  if asked.type == "try" or not asked.choices or not asked.choices.labels[pick] or card > math.max(asked.most, 1) then
    judge.refuse(asked, tostring(pick), ("the question has no such choice for card %d"):format(card))
  end
  return judge.card(asked, card, pick)
end

---Returns the answer key of a question, in the form of AnswerKey in lua/host/grade.h.
---@param number integer of a prediction or an exercise
---@return { key: string, right: string, other: string, is_guessed: boolean? }
function grader.describe(number)
  local asked = list.all[number]
  local key, low, high = asked.key or "", asked.low, asked.high
  if low == nil then
    local labels = asked.type == "choice" and " " .. table.concat(asked.choices.labels, "\n") or ""
    return { key = key .. labels, right = key, other = key:sub(2) .. (key:find "^y" and "n" or "y"), is_guessed = asked.is_guessed }
  end
  local right, text = high == math.huge and math.max(low, 0) or high, quantities.text
  return { key = text(low) .. " " .. text(high), right = text(right),
    other = text(duration.is(right) and duration.from_ns(right.ns + duration.SECOND) or math.max(right, 0) + 1) }
end

---@param number integer of an exercise
---@param size_max integer of an answer
function grader.check_solvable(number, size_max)
  local asked, right = list.all[number], grader.describe(number).right
  local ok, grade = pcall(judge.answer, asked, right)
  local is_blank = words.tidy(right):find "^%-?$"
  if asked.type == "choice" or ok and grade.points == asked.most and not is_blank and #right <= size_max then return end
  errors.fail("no answer can solve the exercise \"%s\": %s", asked.name, asked.low and asked.low > asked.high and "low is greater than high; swap them"
    or is_blank and "its key is blank; give it an answer" or "its key is not a valid answer; correct it")
end

---@param number integer of a knob or a challenge
function grader.check_solution(number)
  local asked = list.all[number]
  local has_won, verdict = asked.play(asked.solution)
  if not has_won then errors.fail("%s \"%s\": its solution \"%s\" loses (%s); correct the solution", asked.kind, asked.name, asked.solution, verdict) end
end

-- Whether the scenario read a student's answer with setting() before all correct answers were computed, so that these may depend on it.
function grader.reads_answers()
  for _, asked in ipairs(list.all) do
    if asked.kind == "exercise" and (narration.answer_keys.fixed_at_read[asked.name] or math.huge) < narration.answer_keys.fixed then return true end
  end
  return false
end

return grader
