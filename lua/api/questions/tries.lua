-- This module parses a learner's try: the value of a knob or the moves of a challenge, and the learner's forecast of the outcome.
local errors, tables, choices = require "base.errors", require "base.tables", require "questions.choices"
local fail = errors.fail

local tries = {}

---@class Try
---@field value string
---@field readable string?
---@field setting any the value of a knob, as its function receives it
---@field letter string? of the learner's forecast
---@field forecast TurnForecast?
---@field measures Measure[]?

---@param try Try
---@return string as --set gives it
function tries.text_of(try) return try.value .. (try.letter and "@" .. try.letter or "") end

---Parses the moves of a challenge into letters: "A, C; d" and "134" both give "acd".
---@param asked Asked
---@param given string
---@param what string
---@return string letters
---@return string[] labels
function tries.read_moves(asked, given, what)
  local picks, place = choices.read_sequence(asked.choices, given) or {}, what .. "=" .. errors.shortened(given, 100)
  if #picks == 0 then
    fail("%s: expected the labels or numbers of moves, or their letters, each from a to %s", place, choices.letters(asked.choices):sub(-1))
  end
  local letters, labels = choices.texts(asked.choices, picks)
  local repeated = letters:find "(.).*%1"
  if repeated then fail("%s: each move can be made only once; remove the second \"%s\"", place, labels[repeated]) end
  if #letters > asked.limit then fail("%s: at most %d moves are allowed", place, asked.limit) end
  return letters, labels
end

---Splits the answer to a knob or challenge into its value and the number of the forecast outcome: "ab@c" gives "ab" and 3. A text value may contain @.
---@param forecast TurnForecast
---@param given string
---@param what string
---@param is_text boolean
---@return string value
---@return integer? choice
local function split_forecast(forecast, given, what, is_text)
  local offered = { labels = tables.map(forecast.choices, tostring) }
  local letters = choices.letters(offered)
  local value, rest = given:match "^(.*)@(.*)$"
  if not value then return given end
  local mark = rest:lower():match "^%s*(%w?)%s*$"
  local choice = mark and mark ~= "" and letters:find(mark, 1, true) or choices.read_one(offered, rest)
  if choice then return value:match "^.*%S" or "", choice end
  if is_text and not mark then return given end
  return fail("%s=%s: expected the label or number of a forecast, or its letter after @, from a to %s", what, errors.shortened(given, 100), letters:sub(-1))
end

---@param asked Asked
---@param given string
---@param what string
---@return Try
function tries.read(asked, given, what)
  local values, forecast, choice = asked.values, asked.forecast, nil
  local try = { value = "", forecast = forecast }
  if forecast then given, choice = split_forecast(forecast, given, what, values ~= nil and values.control == "text") end
  if values then
    try.setting = values.parse(given, what)
    try.value, try.readable = values.text(try.setting), values.label(try.setting)
  else
    local letters, labels = tries.read_moves(asked, given, what)
    try.value, try.readable = letters, table.concat(labels, "; ")
  end
  if forecast and choice then try.letter, try.readable = string.char(96 + choice), try.readable .. " @ " .. forecast.choices[choice] end
  return try
end

return tries
