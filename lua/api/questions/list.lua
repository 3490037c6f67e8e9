-- This module keeps the questions that the run has asked, in order: predictions, exercises, knobs and challenges.
--
-- keys.lua derives from the correct answer which kind of answer an exercise expects. judge.lua judges every answer, which
-- choices.lua, quantities.lua, words.lua or tries.lua reads. grader.lua is the interface for lua/host.
local core = require "core"

---@class Asked
---@field kind "prediction"|"exercise"|"knob"|"challenge"
---@field type "choice"|"cards"|"order"|"number"|"duration"|"word"|"try"
---@field name string
---@field text string
---@field most integer points
---@field seq integer? of its record
---@field synonyms string[]? other words that are correct
---@field key string? a word, or a letter for each choice to make; nil for a prediction of which nothing has come true
---@field low any of a number or a duration
---@field high any
---@field choices Choices? also the moves of a challenge
---@field cards string[]?
---@field why any
---@field reasons string[]? of a prediction, one for each choice
---@field is_guessed boolean? its key could be a word or a series of letters
---@field label string? of a knob
---@field values KnobValues? of a knob
---@field limit integer? of the moves
---@field solution string? of a knob or a challenge, as a try
---@field forecast TurnForecast?
---@field play (fun(try: string): boolean, string)? returns the verdict

local list = {}

---@type Asked[]
list.all = {}
list.is_grading = false

---@param asked Asked
---@return integer number
function list.add(asked)
  core.question(asked.kind, asked.name, asked.text, table.concat(asked.choices and asked.choices.labels or {}, "\n"),
    table.concat(asked.cards or {}, "\n"), asked.label or "", asked.most, asked.seq or 0)
  list.all[#list.all + 1] = asked
  return #list.all
end

---Records which choice of prediction `number` came true. From then on the prediction is worth one point.
---@param number integer
---@param choice integer
function list.settle(number, choice)
  list.all[number].key, list.all[number].most = string.char(96 + choice), 1
  core.settle_question(number)
end

core.grader(function(name, ...) return require("questions.grader")[name](...) end)

return list
