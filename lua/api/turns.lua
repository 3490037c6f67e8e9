-- The learner's turn: knobs and challenges, and the part of an exercise that the window shows.
--
-- A *try* is one value of a knob, one sequence of moves, or one card of an exercise that is played. Except for the first run of a knob, it
-- happens in a branch: a second run of the script, which ends with the verdict (lua/host/try.h).
local core = require "core"
local check, duration, errors, tables = require "base.check", require "base.duration", require "base.errors", require "base.tables"
local knob_values, narration, turn_results = require "knob_values", require "narration", require "turn_results"
local list, tries = require "questions.list", require "questions.tries"
local fail, shown, format = errors.fail, errors.shown, string.format

local turns = {}
local state = narration.lesson
local MOVES_MAX, CHOICES_MAX, CARDS_MAX = core.turn_moves_max, 6, core.turn_cards_max
local count, names = 0, {}

---@class Rows of a TURN record
---@field [integer] string
---@field what string names the call in messages

---@param rows Rows
---@param name string
---@param ... any its cells; nothing is added if the first is nil
local function add_row(rows, name, ...)
  if ... == nil then return end
  rows[#rows + 1] = name .. "\t" .. table.concat(tables.map({ ... }, function(value) return narration.cell(value, rows.what .. ": " .. name) end), "\t")
end

---@param kind string
---@param name any
---@param goal any
---@return Rows
local function begin_rows(kind, name, goal)
  if type(name) ~= "string" or type(goal) ~= "string" then fail("%s expects a name and a goal as its first two entries", kind) end
  if not narration.is_lesson() then fail("%s can only be used in a lesson; add a beat before it", kind) end
  local rows = { what = format("%s %s", kind, shown(name)) }
  add_row(rows, "kind", kind)
  add_row(rows, "name", name)
  return rows
end

---Writes the TURN record of a knob, challenge or exercise, and adds it to the run's questions. If this run is a branch that simulates an answer to it, returns that answer.
---@param asked Asked
---@param rows Rows
---@return string?
local function announce(asked, rows)
  narration.check_outside_try(asked.kind)
  narration.check_on_stage(asked.kind)
  narration.end_motion()
  asked.seq = core.note("turn", 0, narration.format(asked.kind, asked.text), table.concat(rows, "\n"))
  count = count + 1
  local turn = count
  function asked.play(try) return core.try(turn, try) end
  list.add(asked)
  return core.tried(turn)
end

---@param name string
---@param kind string
local function claim_name(name, kind)
  check.name(name, kind)
  if names[name] then fail("%s: the name %s is already that of a %s; choose another one", kind, shown(name), names[name]) end
  names[name] = kind
end

---@param rows Rows
---@param forecast TurnForecast?
local function add_forecast(rows, forecast)
  if not forecast then return end
  turn_results.check_forecast(forecast, rows.what .. ": forecast")
  add_row(rows, "forecast", forecast[1], table.unpack(forecast.choices))
end

---@param try Try
---@param has_won boolean?
---@param sentence string
---@param rows string
local function note_verdict(try, has_won, sentence, rows)
  core.note("verdict", has_won and 1 or 0, try.value .. (try.letter and "\nforecast\t" .. try.letter or "") .. rows, sentence)
end

---@param what string the function that returns the verdict
---@param try Try
---@param fn fun(): string, boolean?, table?
local function play(what, try, fn)
  state.caption = ""
  narration.continue_scene()
  local sentence, has_won, results = fn()
  if type(sentence) ~= "string" or not sentence:find "%S" then fail("%s must return a sentence, and true for a win; it returned %s", what, shown(sentence)) end
  state.caption = nil
  results = type(results) == "table" and results or {}
  local meets_goals, rows = turn_results.judge_measures(try.measures or {}, results, what)
  if try.forecast then
    local is_right, remark = turn_results.judge_forecast(try.forecast, try.letter, results, what)
    sentence, has_won = sentence .. remark, has_won and is_right
  end
  note_verdict(try, has_won and meets_goals, narration.format(what, sentence), rows)
end

---If --set gives an answer to this question, grades it and records the result as a check of the scenario.
---@param asked Asked
function turns.check_answer(asked)
  local given = core.setting(asked.name)
  if given == nil or list.is_grading or core.is_try() then return end
  local grade = require("questions.judge").answer(asked, given)
  if asked.kind == "challenge" and asked.seq then note_verdict(grade.try, grade.points == 1, grade.verdict, "") end
  narration.expect(grade.points == 1, "your answer %s=%s: %s", asked.name, grade.plainest, grade.sentence)
end

-- The global `knob`, and its helpers.

local knob_options = { [1] = "string", [2] = "string", label = "string", start = "any", from = "any", to = "any", step = "any", unit = "string",
  choices = "table", solution = "any", run = "function", measures = "table", examples = "table", forecast = "table" }

---@param rows Rows
---@param options KnobOptions
---@param values KnobValues
---@return Measure[]
local function add_curve(rows, options, values)
  local measures = turn_results.read_measures(options.measures, rows.what)
  if #measures == 0 then
    if options.examples then fail("%s: examples are points of a curve; add measures", rows.what) end
    return measures
  end
  if values.control ~= "slider" then fail("%s: measures are drawn over a slider; add from and to", rows.what) end
  for _, each in ipairs(measures) do
    local relation = each.rival and each.rival .. ":" or each.at_least and "at least" or each.at_most and "at most" or " "
    add_row(rows, "measure", each.title, each.note, each.unit, each.max, relation, each.at_least or each.at_most or 0)
  end
  for _, example in ipairs(values.examples) do add_row(rows, "example", values.text(example)) end
  return measures
end

---@param options KnobOptions
function turns.knob(options)
  check.options(options, knob_options, "knob")
  local name, rows, forecast = options[1], begin_rows("knob", options[1], options[2]), options.forecast
  claim_name(name, "knob")
  if not options.run or options.start == nil or options.solution == nil then fail("%s expects start, solution and run", rows.what) end
  local values = knob_values.of(options, rows.what)
  local measures = add_curve(rows, options, values)
  add_forecast(rows, forecast)
  local asked = { kind = "knob", type = "try", name = name, text = options[2], most = 1, label = options.label, values = values, forecast = forecast }
  -- A --set option with the knob's name gives its value. It is ignored here if the lesson has already read it with setting(), to compute the knob's starting value.
  local given = narration.answer_keys.fixed_at_read[name] == nil and core.setting(name) or nil
  local try = given and tries.read(asked, given, "--set " .. name) or { setting = values.start, value = values.text(values.start), forecast = forecast }
  add_row(rows, "label", options.label or name)
  add_row(rows, "control", values.control)
  asked.solution = values.text(values.solution)
  add_row(rows, "solution", asked.solution)
  for _, stop in ipairs(values.stops(try.setting)) do add_row(rows, "choice", values.text(stop), values.label(stop)) end
  local tried = announce(asked, rows)
  if tried then try = tries.read(asked, tried, name) end
  try.measures = measures
  play(rows.what .. ": run", try, function() return options.run(try.setting) end)
  if tried then core.end_try() end
  if try.letter then turns.check_answer(asked) end
end

-- The global `challenge`, and its helpers.

---@param options ChallengeOptions
---@param letters string
---@return string, boolean?, table?
local function make_moves(options, letters)
  for letter in letters:gmatch "." do
    local move = options.moves[letter:byte() - 96]
    narration.begin_scene(move[1])
    local goes_on = move[2]() ~= false
    core.sleep(duration.SECOND)
    if not goes_on then break end
  end
  narration.begin_scene ""
  return options.judge(letters)
end

local challenge_options = { [1] = "string", [2] = "string", moves = "table", limit = "number", hint = "string", solution = "string", judge = "function",
  forecast = "table", label = "string" }

---@param options ChallengeOptions
function turns.challenge(options)
  check.options(options, challenge_options, "challenge")
  local name, rows, moves = options[1], begin_rows("challenge", options[1], options[2]), options.moves
  claim_name(name, "challenge")
  if not moves or not options.judge or not options.solution then fail("%s expects moves, judge and solution", rows.what) end
  check.integer(#moves, 1, MOVES_MAX, rows.what .. ": the number of moves")
  for i, move in ipairs(moves) do
    if type(move) ~= "table" or type(move[1]) ~= "string" or type(move[2]) ~= "function" then
      fail("%s: move %d must be a label and a function, as in { \"Crash n1\", function() c.n1:kill() end }", rows.what, i)
    end
    add_row(rows, "choice", string.char(96 + i), move[1])
  end
  local challenge = { kind = "challenge", type = "try", name = name, text = options[2], most = 1, forecast = options.forecast,
    choices = { labels = tables.map(moves, function(move) return move[1] end) },
    limit = check.integer(options.limit or #moves, 1, #moves, rows.what .. ": limit") }
  challenge.solution = tries.read_moves(challenge, options.solution, rows.what .. ": solution")
  add_row(rows, "label", options.label)
  add_row(rows, "limit", challenge.limit)
  add_row(rows, "hint", options.hint)
  add_row(rows, "solution", challenge.solution)
  add_forecast(rows, options.forecast)
  local tried = announce(challenge, rows)
  if tried then
    local try = tried == "" and { value = "" } or tries.read(challenge, tried, name) -- the empty try lets tests check that doing nothing loses
    play(rows.what .. ": judge", try, function() return make_moves(options, try.value) end)
    core.end_try()
  end
  turns.check_answer(challenge)
end

-- The functions that show an exercise in the window.

---@param asked Asked
---@param rows Rows
local function add_cards(asked, rows)
  local cards, offered, why = asked.cards, asked.choices, asked.why
  if not cards or not offered or #cards > CARDS_MAX then
    return fail("%s: cards requires choices, and one card for each letter of the answer (at most %d)", rows.what, CARDS_MAX)
  end
  check.integer(#offered.labels, 2, CHOICES_MAX, rows.what .. ": the number of choices")
  for i, label in ipairs(offered.labels) do add_row(rows, "choice", offered.letters:sub(i, i), label) end
  for i, card in ipairs(cards) do add_row(rows, "card", card, asked.key:sub(i, i), type(why) == "table" and why[i] or why or " ") end
end

---Shows an exercise in a lesson.
---@param asked Asked
---@param options ExerciseOptions
---@param number integer among the exercises of the run
---@param key string the answer, as it is shown
function turns.exercise(asked, options, number, key)
  local rows = begin_rows("exercise", options[1], options.question)
  add_row(rows, "number", number)
  add_row(rows, "solution", key ~= "" and key:gsub("%c", " ") or nil)
  local why = options.why
  if type(why) == "string" and why ~= "" then add_row(rows, "hint", (why:gsub("%c", " "))) end
  add_row(rows, "first_hint", options.hint)
  if options.cards or options.choices or options.play then add_cards(asked, rows) end
  if options.play then add_row(rows, "play", "true") end
  local tried = announce(asked, rows)
  if not tried then return end
  local card = check.integer(tonumber(tried), 1, options.play and asked.most or 0, rows.what .. ": the card")
  play(rows.what .. ": play", { value = tried }, function() return (options.play(card)) end)
  core.end_try()
end

return turns
