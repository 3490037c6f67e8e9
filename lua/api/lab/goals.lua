-- The globals `lab` and `goal`: their arguments, and the sequence of the goals (docs/howto/lessons.md).
local core = require "core"
local check, duration, errors = require "base.check", require "base.duration", require "base.errors"
local keyslot, narration, registry = require "keyslot", require "narration", require "hosts.registry"
local attempt, verdicts, session = require "lab.attempt", require "lab.verdicts", require "terminal.session"
local fail, shown = errors.fail, errors.shown

local goals = { miss = verdicts.miss, progress = verdicts.progress, waiting = verdicts.waiting, failed = verdicts.failed }
local GOALS_MAX, NAME_MAX = 8, 20
local KEYS_MAX, KEY_BYTES = 6, 37
local LAB_EXAMPLE = "lab { \"Create\", \"Store a key\" }"

local names, rule = {}, function() end
local number, skipped = 0, 0 -- the number of goals begun; the number of typed lines when the last goal was met
local current ---@type table? the attempt, until the learner continues

local function has_learner() return (select(2, core.lab())) end

---@param spec LabSpec
function goals.lab(spec)
  check.table(spec, "lab", LAB_EXAMPLE)
  if names[1] then fail "lab is called twice; list all goals in one call" end
  if core.has_beats() then fail "a lab cannot call beat; put the sentence into the text of a goal, or into its why" end
  if not core.lab() then fail "a lab must call goal { ... }, and cannot use the name goal for a variable" end
  if #spec < 1 or #spec > GOALS_MAX then fail("lab expects the names of 1 to %d goals, as in %s", GOALS_MAX, LAB_EXAMPLE) end
  local allowed = { rule = "function" } ---@type table<any, string>
  for i = 1, #spec do
    allowed[i], names[i] = "any", narration.cell(spec[i], "lab: name " .. i)
    if (utf8.len(names[i]) or #names[i]) > NAME_MAX then fail("lab: the name %s has more than %d characters; shorten it", shown(names[i]), NAME_MAX) end
  end
  check.options(spec, allowed, "lab")
  rule = spec.rule or rule
  core.note("lab", 0, "begin", "goal\t" .. table.concat(names, "\ngoal\t"))
  require("base.scheduler").at_end(function()
    if number < #names then fail("lab lists %s, but the scenario ends before that goal; add it, or remove its name", shown(names[number + 1])) end
  end)
end

---@param value any
---@param what string
---@param meaning string
local function check_text(value, what, meaning)
  if type(value) ~= "string" and type(value) ~= "function" then fail("%s must be %s, or a function that returns it, not %s", what, meaning, shown(value)) end
end

---@param spec table
---@param what string
---@return table task
local function task_of(spec, what)
  local text = narration.cell(spec[1], what .. ": the first entry, its text,")
  check.callback(spec.check, what .. ": check", "check = function() return c:converged() end")
  if not core.returns(spec.check) then fail("%s: check returns nothing; add return", what) end
  if not spec.hints or #spec.hints ~= 2 then fail("%s expects two hints, the idea and the command; the third is made from solution", what) end
  for i = 1, 2 do check_text(spec.hints[i], what .. ": hint " .. i, "a sentence") end
  check_text(spec.solution, what .. ": solution", "a string of command lines")
  return { text = text, hints = spec.hints, solution = spec.solution, check = spec.check, why = spec.why }
end

---@param spec GoalSpec
---@param what string
---@return table[] tasks
local function tasks_of(spec, what)
  check.options(spec, { "any", hints = "table", solution = "any", check = "any", why = "any", evidence = "table", concealed = "boolean",
    keys = "table", shows = "string" }, what)
  local tasks = {}
  for i, each in ipairs(spec.evidence or {}) do
    local place = what .. ": evidence " .. i
    check.table(each, place, "evidence = { { \"Find ...\", check = ... } }")
    check.options(each, { "any", hints = "table", solution = "any", check = "any", why = "string" }, place)
    tasks[i] = task_of(each, place)
    tasks[i].is_evidence, tasks[i].is_concealed = true, spec.concealed
  end
  if #tasks == 0 or spec[1] or spec.check then tasks[#tasks + 1] = task_of(spec, what) end
  tasks[1].is_concealed = spec.concealed
  check_text(spec.why, what .. ": why", "the sentence that explains the result")
  return tasks
end

---@param what string
local function check_between_goals(what)
  if not names[1] then fail("%s: list the names of all goals first, as in %s", what, LAB_EXAMPLE) end
  if current then fail("%s cannot be called during a goal; move it before or after that goal", what) end
  if number == #names then fail("%s: lab has no name for goal %d; add one to its list", what, number + 1) end
end

---Validates a goal's options `keys` and `shows`, which select what its figure draws, starts to trace those keys, and returns rows for the LAB record.
---@param spec GoalSpec
---@param what string
---@return string rows for the figure
local function subject_of(spec, what)
  local keys, rows = spec.keys or {}, ""
  if #keys > KEYS_MAX then fail("%s: the figure has room for %d keys, not %d; list fewer", what, KEYS_MAX, #keys) end
  for _, key in ipairs(keys) do
    if type(key) ~= "string" or key == "" or #key > KEY_BYTES or key:find "%c" then
      fail("%s: keys expects names of 1 to %d bytes, as in keys = { \"cart:mia\" }, not %s", what, KEY_BYTES, shown(key))
    end
    rows = rows .. "\nkey\t" .. key
  end
  if spec.shows and spec.shows ~= "votes" and spec.shows ~= "members" then
    fail("%s: shows must be \"votes\" or \"members\", not %s", what, shown(spec.shows))
  end
  if keys[1] then core.watch(table.concat(keys, "\n"), nil, {}, false, false) end
  return rows .. (spec.shows and "\nshows\t" .. spec.shows or "")
end

---@param is_concealed boolean?
---@param rows string?
local function begin_goal(is_concealed, rows)
  number = number + 1
  if number == 1 or not is_concealed then core.record_settings() end -- a goal that hides its fault must not show the servers' changed settings
  core.note("lab", 0, "goal", "number\t" .. number .. (rows or ""))
end

---Reports that the goal can no longer be met, and never returns: the cluster runs on until the view restarts the goal.
---@param reason string
local function dead_end(reason)
  if not has_learner() then fail("goal %s fails with the lab's own solution: %s", shown(names[number]), reason) end
  local has_diagnosed = current and current.index == 2 and not current.task.is_evidence -- at the repair, after one evidence task; with more, the repair may depend on them
  core.note("lab", 0, "failed", "text\t" .. reason .. " Use Restart goal" .. (has_diagnosed and ", then go straight to the repair." or "."))
  while true do core.sleep(3600 * duration.SECOND) end
end

---@param spec GoalSpec
function goals.goal(spec)
  check_between_goals "goal"
  local name = names[number + 1]
  local tasks = tasks_of(spec, "goal " .. shown(name))
  current = { name = name, tasks = tasks, why = spec.why, rule = rule, skipped = skipped, solves_since = not has_learner() and core.now() }
  begin_goal(spec.concealed, subject_of(spec, "goal " .. shown(name)))
  local is_met, text = attempt.run(current)
  if not is_met then dead_end(text) end
  skipped, current.continues = #session.history, not has_learner()
  core.note("lab", 0, "met", "text\t" .. text)
  narration.expect(true, "goal %d is met: %s", number, name)
  repeat core.sleep(has_learner() and attempt.POLL or duration.SECOND) until current.continues
  current = nil
  core.note("lab", 0, number < #names and "prepare" or "end", "")
end

---@param condition any
---@param text string
---@param ... any
function goals.assume(condition, text, ...)
  check_between_goals "lab.assume"
  local reason = narration.cell(narration.sentence("lab.assume", text, ...), "lab.assume: the text")
  if condition then return end
  begin_goal()
  core.note("lab", 0, "task", "text\tThis goal cannot begin.")
  dead_end(reason)
end

---@param key string
---@param node Node?
---@return string?
function goals.value(key, node)
  if type(key) ~= "string" then fail("lab.value expects a key, as in lab.value \"cart:mia\", not %s", shown(key)) end
  local host = node and registry.host_of(node, "lab.value: the second argument") or core.owner((keyslot.slot_of(key)))
  return host and core.stored(host, key)
end

-- The following functions perform the learner's actions in a lab (lua/host/lab.h).

function goals.continue()
  if current then current.continues = true end
end

---@param line string
function goals.evidence(line)
  if type(line) ~= "string" then fail("lab.evidence expects a line of output, not %s", shown(line)) end
  if current then current.selected = line end
end

function goals.solve()
  if current then current.solves_since = core.now() end
end

return goals
