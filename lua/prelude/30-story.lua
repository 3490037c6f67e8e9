-- The story, settings, time and processes.

local TEXT_MAX = 2000

-- A text with its values, as string.format writes them.
local function text_of(what, text, ...)
  if type(text) ~= "string" then fail("%s wants a text, not %s", what, shown(text)) end
  local count = select("#", ...)
  if count > 0 then
    local places = core.places(text)
    if count ~= places then
      fail("%s: the text has %d place%s for values, as %%s or %%d, but %d value%s given", what, places,
        places == 1 and "" or "s", count, count == 1 and " is" or "s are")
    end
    local ok, result = pcall(format, text, ...)
    if not ok then
      local number, why = result:match("bad argument #(%d+) to '[^']*' %((.*)%)$")
      if number then fail("%s: value %d does not fit its place in the text: %s", what, number - 1, why) end
      fail("%s: the text does not fit its values: %s", what, (result:gsub("^[^:]*:%d+: ", "")))
    end
    text = result
  end
  if #text > TEXT_MAX then fail("%s: the text has %d letters; %d are allowed", what, #text, TEXT_MAX) end
  return text
end

function title(text, ...) core.note("title", 0, text_of("title", text, ...)) end
function say(text, ...) core.note("say", 0, text_of("say", text, ...)) end

-- What can be said at once of a long text: it ends at the end of a line where there is one, and never within a letter.
local function piece_of(text, most)
  if #text <= most then return text end
  return text:sub(1, most):match "^(.*)\n" or text:sub(1, (utf8.offset(text, 0, most + 1) or most + 1) - 1)
end

function print(...)
  local parts = {}
  for i = 1, select("#", ...) do
    local value = select(i, ...)
    parts[i] = type(value) == "function" and "function (a call has brackets, as in c.n1:role())" or tostring(value)
  end
  local text = concat(parts, " ")
  repeat
    local piece = piece_of(text, TEXT_MAX)
    core.note("say", 0, piece)
    text = text:sub(#piece + 1):gsub("^\n", "")
  until text == ""
end

-- What grading must know about the answer keys (31-exercises.lua): how many are fixed, how many predictions were asked, and how many keys
-- were fixed when each setting was first read.
core.keys = { fixed = 0, predictions = 0, fixed_at_read = {} }

-- Questions. A script that never calls reveal tells each answer at the next step that begins later, or at the end; only what a function has
-- to judge needs a record then. In a script that does, an answer waits for its own reveal, or for the end.
local Question = { __name = "question", __metatable = "question", __tostring = function() return "question" end }
local asked, waiting = {}, {} -- what is known of each, by handle; handles whose answer is not told yet

local function judge(self)
  local question = asked[self]
  if question.told then return end
  question.told = true
  local answer = question.answer
  if type(answer) == "function" then
    answer = answer()
    core.keys.fixed = core.keys.fixed + 1
  end
  if answer ~= nil then answer = whole(answer, 1, question.count, "predict " .. shown(question.text) .. ": what answer() returns") end
  core.note("outcome", answer or 0, "", "", question.number, true)
end

local function judge_all()
  local due = waiting
  waiting = {}
  for _, question in ipairs(due) do judge(question) end
end

-- A step of the same moment only opens what the question is about.
local function judge_before_step()
  local last = waiting[#waiting]
  if last and core.now() > asked[last].time and not core.reveals() then judge_all() end
end

Question.__index = function(_, key)
  if key == "reveal" then
    return function(self)
      if not asked[self] then fail("reveal wants its question, as in q:reveal()") end
      judge(self)
    end
  end
  fail("a question has only reveal()%s", hint(key, { "reveal" }))
end
Question.__newindex = function(_, key) fail("a question's %s cannot be set", shown(key)) end

function step(text, ...)
  text = text_of("step", text, ...)
  judge_before_step()
  core.note("step", 0, text)
end

function predict(question)
  if type(question) ~= "table" or question[2] ~= nil then
    fail("predict wants a question and its choices, as in predict { \"Who wins?\", choices = { \"n4\", \"n5\" }, answer = 1 }")
  end
  check_options(question, { [1] = "string", choices = "table", answer = "any" }, "predict")
  local choices, answer = question.choices or {}, question.answer
  if not question[1] then fail("predict wants its question as the first entry, as in predict { \"Who wins?\", choices = ...}") end
  if answer == nil then fail("predict wants answer = the number of the right choice, or a function that returns it") end
  text_of("predict", question[1])
  if #choices < 2 or #choices > 5 then fail("predict wants two to five choices, not %d", #choices) end
  for i, choice in ipairs(choices) do
    if type(choice) ~= "string" then fail("predict: choice %d must be a text, not %s", i, shown(choice)) end
    if choice:find("\n", 1, true) then fail("predict: choice %d must be one line", i) end
  end
  local judged = type(answer) == "function"
  if not judged then answer = whole(answer, 1, #choices, "predict: answer") end
  local number = core.note("predict", judged and 0 or answer, question[1], text_of("predict", concat(choices, "\n")))
  core.keys.fixed, core.keys.predictions = core.keys.fixed + 1, core.keys.predictions + 1
  local self = new_handle(Question)
  asked[self] = { text = question[1], number = number, answer = answer, count = #choices, time = core.now() }
  if judged or core.reveals() then
    core.note("outcome", 0, "", "", number, false)
    waiting[#waiting + 1] = self
    core.at_end(judge_all)
  end
  return self
end

function expect(condition, text, ...)
  if type(condition) == "function" then fail("expect wants a value that is true or not; call the function: expect(f(), ...)") end
  core.note("expect", condition and 1 or 0, text_of("expect", text == nil and "as expected" or text, ...))
  return condition and true or false
end

function report(name, value)
  if type(name) ~= "string" or name == "" then fail("report wants a name, not %s", shown(name)) end
  if value == nil then fail("report \"%s\" wants a value", name) end
  value = is_span(value) and core.span_text(value.ns) or tostring(value)
  core.note("report", 0, text_of("report", name), text_of("report", value))
end

-- Settings and rules ----------------------------------------------------------------------------------------------

seed = core.seed()

function setting(name, default)
  if type(name) ~= "string" then fail("setting wants a name, not %s", shown(name)) end
  core.keys.fixed_at_read[name] = core.keys.fixed_at_read[name] or core.keys.fixed
  local value = core.setting(name)
  if value == nil then return default end
  if type(default) == "number" then
    local number = tonumber(value)
    if not number then fail("--set %s=%s: a number is wanted, as in %s", name, value, default) end
    return math.tointeger(number) or number
  end
  if type(default) == "boolean" then
    if value ~= "true" and value ~= "false" then fail("--set %s=%s: true or false is wanted", name, value) end
    return value == "true"
  end
  if is_span(default) then return span(ns_of(value, "--set " .. name)) end
  return value
end

-- Random numbers ------------------------------------------------------------------------------------------------------------

function reseed(number)
  if type(number) ~= "number" or number % 1 ~= 0 or number < 0 or number > 4294967295 then
    fail("reseed wants a whole number from 0 to 4294967295, not %s", shown(number))
  end
  core.reseed(math.tointeger(number))
end

-- Time ------------------------------------------------------------------------------------------------------------

local POLL = 10 * 1000000 -- wait_until looks at least so often
local LONGEST = 3600 * 1000000000 -- and so long when no limit is given

function wait(time) core.sleep(ns_of(time, "wait")) end

function wait_until(condition, limit)
  check_function(condition, "wait_until", "wait_until(function() return c:converged() end, \"30s\")")
  if not core.returns(condition) then
    fail("wait_until: its function returns nothing; write return, as in wait_until(function() return c:converged() end, \"30s\")")
  end
  local start = core.now()
  local last = start + (limit == nil and LONGEST or ns_of(limit, "wait_until: the limit"))
  while not condition() do
    local time = core.now()
    if time >= last then
      if limit == nil then fail("wait_until: still not so after an hour; give a limit, as in wait_until(f, \"30s\")") end
      return nil
    end
    core.pause(last - time < POLL and last - time or POLL)
  end
  return span(core.now() - start)
end

-- Long waits bore a class: the view plays what follows so many times as fast.
function pace(factor) core.note("pace", whole(factor, 1, 200, "pace"), "") end

-- What every and on return: a handle to stop it.
local Task = { __name = "task", __metatable = "task", __tostring = function() return "task" end }
local stops = {}
Task.__index = function(self, key)
  if key == "stop" then return stops[self] end
  fail("a task has only stop()%s", hint(key, { "stop" }))
end
Task.__newindex = function(_, key) fail("a task's %s cannot be set", shown(key)) end
local function new_task(stop)
  local task = new_handle(Task)
  stops[task] = stop
  return task
end

function spawn(fn, ...)
  check_function(fn, "spawn", "spawn(function() ... end)")
  core.spawn(false, fn, ...)
end

function at(time, fn)
  local target = ns_of(time, "at")
  check_function(fn, "at", "at(\"10s\", function() ... end)")
  if target < core.now() then fail("at: %s is past; it is %s now", span(target), now()) end
  core.spawn(false, function()
    core.sleep(target - core.now())
    fn()
  end)
end

function every(time, fn)
  local period = ns_of(time, "every")
  if period == 0 then fail("every wants a duration longer than nothing") end
  check_function(fn, "every", "every(\"1s\", function() ... end)")
  local running = true
  core.spawn(true, function()
    while running do
      core.sleep(period)
      if running and fn() == false then return end
    end
  end)
  return new_task(function() running = false end)
end
