-- What a scenario writes to the trace for its audience: text, chapters, predictions, checks and results.
local core = require "core"
local check, duration, errors = require "base.check", require "base.duration", require "base.errors"
local object, resp, scheduler = require "base.object", require "base.resp", require "base.scheduler"
local list, tables = require "questions.list", require "base.tables"
local fail, shown, format = errors.fail, errors.shown, string.format

local narration = {}
narration.TEXT_MAX = 2000

---Shortens a text to `most` bytes, with a warning unless it only describes an expectation.
---@param what string
---@param text string
---@param most integer
---@return string
function narration.limited(what, text, most)
  if #text <= most then return text end
  if what ~= "expect" then
    core.warn(core.caller(), format("%s: the text is shortened to %d bytes", what, most), "split it, or use print, which takes any length")
  end
  return errors.shortened(text, most - #"...")
end

---Joins lines to one text of at most TEXT_MAX bytes. If they are too long, each gets an equal share.
---@param what string
---@param lines string[]
---@return string
local function joined(what, lines)
  local text = table.concat(lines, "\n")
  if #text <= narration.TEXT_MAX then return text end
  return table.concat(tables.map(lines, function(line) return narration.limited(what, line, narration.TEXT_MAX // #lines - 1) end), "\n")
end

---Formats a text as string.format does, but its error messages name `what`, the API function that the scenario called.
---@param what string
---@param text any
---@param ... any
---@return string
function narration.format(what, text, ...)
  if type(text) ~= "string" then fail("%s expects a string, not %s", what, shown(text)) end
  local count = select("#", ...)
  if count > 0 then
    local places = core.places(text)
    if count ~= places then
      fail("%s: the format has %d placeholder%s such as %%s or %%d, but %d value%s given", what, places,
        places == 1 and "" or "s", count, count == 1 and " is" or "s are")
    end
    local ok, result = pcall(format, text, ...)
    if not ok then
      local number, why = result:match("bad argument #(%d+) to '[^']*' %((.*)%)$")
      if number then fail("%s: value %d does not match its placeholder: %s", what, number - 1, why) end
      fail("%s: cannot format the values: %s", what, (result:gsub("^[^:]*:%d+: ", "")))
    end
    text = result
  end
  return narration.limited(what, text, narration.TEXT_MAX)
end

---@param text string
---@param ... any
function narration.title(text, ...) core.note("title", 0, narration.format("title", text, ...)) end

-- Escapes asterisks and backticks in replies and other tables, so that narration does not read them as markup.
local function escaped(...)
  local values, count = { ... }, select("#", ...)
  for i = 1, count do
    local meta = core.meta(values[i])
    local has_contents = type(values[i]) == "table" and not (meta and rawget(meta, "__tostring"))
    if has_contents or meta == resp.Reply then values[i] = tostring(values[i]):gsub("[\\*`]", "\\%0") end
  end
  return table.unpack(values, 1, count)
end

---Formats the arguments of say or beat.
---@param what string
---@param ... any
---@return string
function narration.sentence(what, ...) return narration.format(what, escaped(...)) end

---@param ... any
function narration.say(...) core.note("say", 0, narration.sentence("say", ...)) end

---Returns a prefix of at most `most` bytes, which ends at a line break if possible and never inside a character.
---@param text string
---@param most integer
---@return string
function narration.first_piece(text, most)
  if #text <= most then return text end
  return text:sub(1, most):match "^(.*)\n" or text:sub(1, (utf8.offset(text, 0, most + 1) or most + 1) - 1)
end

---@param ... any
function narration.print(...)
  local parts = {}
  for i = 1, select("#", ...) do
    local value = escaped((select(i, ...)))
    parts[i] = type(value) == "function" and "function (a call requires parentheses, as in c.NODE:role())" or tostring(value)
  end
  local text = table.concat(parts, " ")
  repeat
    local piece = narration.first_piece(text, narration.TEXT_MAX)
    core.note("say", 0, piece)
    text = text:sub(#piece + 1):gsub("^\n", "")
  until text == ""
end

-- Grading must detect a scenario that reads a student's answer (a setting) before it has computed the correct one (questions/grader.lua). So
-- `fixed` counts the correct answers computed so far, and `fixed_at_read` maps each setting to that count when it was first read.
narration.answer_keys = { fixed = 0, fixed_at_read = {} }

-- The class of the questions that predict() returns. If the scenario uses reveal(), that call shows the answer. Otherwise the first step() after time has passed
-- shows it or, in a lesson, the end of the beat's animation. The rest are shown when the run ends. A fixed answer needs a record only with reveal() or in a lesson.
local Question = object.class("question")
local asked, waiting = {}, {} -- question -> its state; the questions that are not revealed yet

local function judge(self)
  local question = asked[self]
  if question.revealed then return end
  question.revealed = true
  local answer = question.answer
  if type(answer) == "function" then
    answer = answer()
    narration.answer_keys.fixed = narration.answer_keys.fixed + 1
  end
  if answer ~= nil then answer = check.integer(answer, 1, question.count, "predict " .. shown(question.text) .. ": the result of answer()") end
  if answer then list.settle(question.position, answer) end
  core.note("outcome", answer or 0, "", "", question.number, true)
end

local function judge_all()
  local due = waiting
  waiting = {}
  for _, question in ipairs(due) do judge(question) end
end

-- State that lesson.lua sets: whether beat() has been called, and how many calls of backstage() are in progress. While a learner's try plays (turns.lua), the
-- field `caption` holds the sentence that is shown with it.
narration.lesson = { has_begun = false, backstage_depth = 0 }

---@param caption string
function narration.begin_scene(caption)
  narration.lesson.caption = caption
  core.note("scene", 0, caption)
end

---While the learner's try at a knob or challenge is simulated, writes a SCENE record, which continues the animation under the current caption. Otherwise it does nothing.
function narration.continue_scene()
  local lesson = narration.lesson
  if lesson.caption and lesson.backstage_depth == 0 then core.note("scene", 1, lesson.caption) end
end

---@param what string
function narration.check_outside_try(what)
  if narration.lesson.caption then fail("%s cannot be called inside a knob, a challenge or an exercise; move it before or after that call", what) end
end

---Returns a string or number as one tab-separated field of a trace record (sim/trace/narration/picture.h). Raises an error if it is empty or has a control character.
---@param value any
---@param what string
---@return string
function narration.cell(value, what)
  if type(value) ~= "string" and type(value) ~= "number" then fail("%s must be a string, not %s", what, shown(value)) end
  local text = tostring(value)
  if text == "" or text:find "%c" then fail("%s must be one non-empty line without tabs, not %s", what, shown(text)) end
  return narration.format(what, text)
end

---@return boolean
function narration.is_lesson() return narration.lesson.has_begun or core.has_beats() end

---Called where the animation of a beat ends. In a lesson, it reveals the answers to pending predictions, unless the scenario uses reveal().
function narration.end_motion()
  if narration.is_lesson() and not core.reveals() then judge_all() end
end

---@param what string
function narration.check_on_stage(what)
  if narration.lesson.backstage_depth > 0 then fail("%s cannot be called inside backstage; move it before or after that call", what) end
end

-- Reveals the answers to pending predictions when step() starts a chapter, unless no time has passed since the last question.
local function judge_before_step()
  local last = waiting[#waiting]
  if last and core.now() > asked[last].time and not core.reveals() then judge_all() end
end

---@param self Question
function Question.methods.reveal(self)
  if not asked[self] then fail("call reveal with a colon, as in question:reveal()") end
  judge(self)
end

---@param text string
---@param ... any
function narration.step(text, ...)
  text = narration.format("step", text, ...)
  narration.end_motion()
  judge_before_step()
  core.note("step", 0, text)
end

---@param why any[]
---@param count integer
---@return string lines
local function reasons_of(why, count)
  if #why ~= count then fail("predict: why must have one reason for each of the %d choices, not %d", count, #why) end
  for i, reason in ipairs(why) do
    if type(reason) ~= "string" then fail("predict: reason %d must be a string, not %s", i, shown(reason)) end
    if reason == "" or reason:find("\n", 1, true) then fail("predict: reason %d must be one non-empty line", i) end
  end
  return joined("predict: why", why)
end

---@type string[] the columns of a class table, in the order of the run
local names = {}
narration.names_predictions = false

---@param name string?
---@return string
local function name_prediction(name)
  if name then narration.names_predictions = true end
  name = name or ("prediction %d"):format(#names + 1)
  if not name:find "^%a[%w_ ]*$" then fail("predict: the name %s must begin with a letter, and have only letters, digits, _ and spaces", shown(name)) end
  for _, other in ipairs(names) do
    if other == name then fail("predict: another prediction has the name %s; give each its own", shown(name)) end
  end
  names[#names + 1] = name
  return name
end

---@param question PredictOptions
---@return Question
function narration.predict(question)
  if type(question) ~= "table" or question[2] ~= nil then
    fail("predict expects a question and its choices, as in predict { \"Who wins?\", choices = { \"n4\", \"n5\" }, answer = 1 }")
  end
  check.options(question, { [1] = "string", name = "string", choices = "table", answer = "any", why = "table" }, "predict")
  local choices, answer = question.choices or {}, question.answer
  if not question[1] then fail("predict expects the question as its first entry, as in predict { \"Who wins?\", choices = ...}") end
  if answer == nil then fail("predict expects answer: the number of the correct choice, or a function that returns it") end
  local text = narration.format("predict", question[1])
  if #choices < 2 or #choices > 5 then fail("predict expects two to five choices, not %d", #choices) end
  for i, choice in ipairs(choices) do
    if type(choice) ~= "string" then fail("predict: choice %d must be a string, not %s", i, shown(choice)) end
    if choice:find("\n", 1, true) then fail("predict: choice %d must be one line", i) end
  end
  local judged = type(answer) == "function"
  if not judged then answer = check.integer(answer, 1, #choices, "predict: answer") end
  local lines, reasons = joined("predict", choices), question.why and reasons_of(question.why, #choices)
  narration.check_on_stage "predict"
  narration.check_outside_try "predict"
  narration.end_motion()
  local number = core.note("predict", judged and 0 or answer, text, lines)
  if reasons then core.note("reasons", 0, reasons) end
  narration.answer_keys.fixed = narration.answer_keys.fixed + 1
  local position = list.add { kind = "prediction", type = "choice", name = name_prediction(question.name), text = text, most = 0, seq = number,
    choices = { labels = { table.unpack(choices) } }, reasons = question.why }
  if type(answer) == "number" then list.settle(position, answer) end
  local self = object.new(Question)
  asked[self] = { text = text, number = number, position = position, answer = answer, count = #choices, time = core.now() }
  if judged or core.reveals() or narration.is_lesson() then
    core.note("outcome", 0, "", "", number, false)
    waiting[#waiting + 1] = self
    scheduler.at_end(judge_all)
  end
  return self
end

---@param condition any
---@param text string?
---@param ... any
---@return boolean passed
function narration.expect(condition, text, ...)
  if type(condition) == "function" then fail("expect takes a condition, not a function; call the function, as in expect(f(), ...)") end
  if type(condition) == "string" and text ~= nil and type(text) ~= "string" then
    fail("expect takes the condition first, and then its description; swap the arguments")
  end
  core.note("expect", condition and 1 or 0, narration.format("expect", text == nil and "as expected" or text, ...))
  if not condition then
    require("mistakes").explain_expectation()
    require("mistakes").check_placement()
  end
  return condition and true or false
end

---@type table<string, boolean>
narration.reported = {}

---@param name string
---@param value any
function narration.report(name, value)
  if type(name) ~= "string" or name == "" then fail("report expects a name, not %s", shown(name)) end
  if value == nil then fail("report \"%s\" expects a value", name) end
  value = duration.is(value) and core.span_text(value.ns) or tostring(value)
  narration.reported[name] = true
  core.note("report", 0, narration.format("report", name), narration.format("report", value))
end

---@param factor integer
function narration.pace(factor) core.note("pace", check.integer(factor, 1, 200, "pace"), "") end

return narration
