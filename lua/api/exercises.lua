-- This module asks exercises: questions that are answered in the window, with --set, or by a whole class. The folder `questions` has their answer
-- keys and grading.
local core = require "core"
local check, errors, tables = require "base.check", require "base.errors", require "base.tables"
local narration, turns = require "narration", require "turns"
local keys, list = require "questions.keys", require "questions.list"

local exercises = {}
local count = 0

local exercise_options = { [1] = "string", question = "string", type = "string", answer = "any", low = "any", high = "any", why = "any",
  hint = "string", cards = "table", choices = "table", play = "function" }

---@param asked Asked
---@param cards string[]?
---@return string
local function with_choices(asked, cards)
  local lines = { asked.text }
  for i, card in ipairs(cards or {}) do lines[#lines + 1] = i .. ". " .. card end
  for i, label in ipairs(asked.choices and asked.choices.labels or {}) do lines[#lines + 1] = asked.choices.letters:sub(i, i) .. ") " .. label end
  return table.concat(lines, "\n")
end

---@param asked Asked
---@param given string
---@param hint string?
---@return boolean correct
local function check_answer(asked, given, hint)
  local judge = require "questions.judge"
  if list.is_grading then
    local ok, grade = pcall(judge.answer, asked, given)
    return ok and grade.points == asked.most
  end
  local grade = judge.answer(asked, given)
  local is_right, why = grade.points == asked.most, hint and "Hint: " .. hint or grade.why
  narration.expect(is_right, "your answer %s=%s: %s", asked.name, grade.cards and grade.plainest or given, grade.sentence)
  if not is_right and why then narration.say("%s", why) end
  return is_right
end

---@param options ExerciseOptions
---@return boolean? correct
function exercises.exercise(options)
  check.options(options, exercise_options, "exercise")
  if not options[1] or not options.question then
    errors.fail "exercise expects a name and a question, as in exercise { \"lost\", question = ..., answer = ... }"
  end
  local asked, problem = keys.read(options)
  local challenge = tables.find(list.all, function(other) return other.kind == "challenge" and other.name == asked.name end)
  if challenge then keys.offer_moves(asked, challenge.choices) end
  local given = core.setting(asked.name)
  count, narration.answer_keys.fixed = count + 1, narration.answer_keys.fixed + 1
  if given == nil and narration.is_lesson() and not challenge then
    if problem then errors.fail("exercise \"%s\": %s", asked.name, problem) end
    turns.exercise(asked, options, count, keys.text(asked))
    return nil
  end
  list.add(asked)
  if given then return check_answer(asked, given, options.hint) end
  if not narration.is_lesson() then
    narration.say("Exercise: %s\nTo answer, run the scenario again with `--set %s=...`.",
      options.type and with_choices(asked, options.cards) or asked.text, asked.name)
  end
  return nil
end

return exercises
