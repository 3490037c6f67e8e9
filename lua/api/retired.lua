-- Grades answers to the questions that a lesson of the course asked in version 1.0 (retired_questions.lua).
local core = require "core"
local tables = require "base.tables"
local exercises, narration, turns = require "exercises", require "narration", require "turns"
local list = require "questions.list"

local retired = {}

---@type table[]
retired.questions = require("retired_questions")[core.file_name()] or {}

---@param row table
local function ask(row)
  if row.question then return exercises.exercise(row) end
  if not row.goal then return narration.predict(row) end
  local function wins(letters)
    for _, patterns in ipairs(row.wins) do
      if #tables.filter(patterns, function(pattern) return letters:find(pattern) end) == #patterns then return true end
    end
    return false
  end
  local challenge = { kind = "challenge", type = "try", name = row[1], text = row.goal, most = 1, choices = { labels = row.moves }, limit = row.limit,
    play = function(letters) return wins(letters), "This is the challenge of version 1.0, which is judged by its key." end }
  list.add(challenge)
  turns.check_answer(challenge)
end

---Asks all questions that the lesson had in version 1.0, in a run without a scenario.
function retired.ask_all()
  for _, row in ipairs(retired.questions) do ask(row) end
end

return retired
