-- This module runs an administrative operation, such as a reshard, in the foreground or the background, and keeps its output, errors and trace
-- records. An operation that was typed in the terminal has `state.console` (lua/api/terminal/tool_console.lua). One that a drill observes has the
-- callbacks `state.on_step`, `state.on_handover` and `state.on_end` (lua/api/drills/during.lua).
local core = require "core"
local check, duration, errors = require "base.check", require "base.duration", require "base.errors"
local object, scheduler = require "base.object", require "base.scheduler"
local credentials, registry = require "hosts.credentials", require "hosts.registry"
local narration = require "narration"
local fail, shown, format, cluster_methods = errors.fail, errors.shown, string.format, registry.Cluster.methods

local operation = {}
operation.methods = {} -- the methods of a cluster that start an operation; lua/api/init.lua calls them
local Operation = object.class("operation")
local operation_methods, states = Operation.methods, {}
Operation.__index = function(self, key)
  if operation_methods[key] then return operation_methods[key] end
  if key == "sent" then return states[self].sent end
  if key == "text" then return operation.text(states[self]) end
  if key == "waits_for" then return states[self].waits_for end
  fail("an operation has no %s%s", shown(key), errors.hint(key,
    { "again", "go", "kill", "pause", "sent", "stop_after_step", "text", "wait", "waits_for" }))
end

---@param state table
function operation.disconnect(state)
  for _, conn in ipairs(state.conns) do core.disconnect(conn) end
  state.conns = {}
end

---@param state table
function operation.kill(state)
  if state.over then return end
  state.over, state.err, state.waits_for = true, core.operation_killed, ""
  operation.disconnect(state)
end
local function state_of(self, method)
  return states[self] or fail("call %s with a colon, as in operation:%s()", method, method)
end

---@param self Operation
---@param limit DurationLike?
---@return any result
---@return string? error
---@return string output
function operation_methods.wait(self, limit)
  local state = state_of(self, "wait")
  scheduler.wait_until(function() return state.over end, limit)
  return state.result, state.err, operation.text(state)
end

---@param self Operation
function operation_methods.kill(self) operation.kill(state_of(self, "kill")) end

---@param self Operation
function operation_methods.pause(self) state_of(self, "pause").paused = true end

---@param self Operation
function operation_methods.go(self)
  local state = state_of(self, "go")
  state.paused, state.stops = false, false
  operation.record_step(state)
end

---@param self Operation
function operation_methods.stop_after_step(self)
  local state = state_of(self, "stop_after_step")
  if state.over then fail("the operation has already ended") end
  if not state.at then fail("stop_after_step requires a step-wise operation such as c:rolling_restart(); use operation:pause() for others") end
  state.stops = true
  operation.record_step(state)
end

---@param self Operation
---@return Operation
function operation_methods.again(self)
  local state = state_of(self, "again")
  if not state.over then fail("the operation is still running") end
  return (state.again()) -- not a tail call; see is_result_discarded
end

---Writes to the trace which step a multi-step operation, such as c:scale, has reached, and what it is waiting for.
---@param state table
function operation.record_step(state)
  if state.over or not state.at then return end
  local words = state.waits_for
  if state.stops then words = (words == "" and "the end of this step" or words) .. core.operation_stops end
  core.operation(5, state.number, words, state.at)
end

---@param state table
function operation.await_resume(state)
  local before = state.waits_for
  state.waits_for = core.operation_paused
  operation.record_step(state)
  scheduler.wait_until(function() return state.over or not state.paused end)
  if state.over then return end
  state.waits_for = before
  operation.record_step(state)
end

---@param state table
---@return string
function operation.text(state) return table.concat(state.printed) end

-- The most bytes of an operation's output that go into one narration record.
local PIECE_MAX = 1900

---Copies the operation's new output to the narration, if the scenario has set the option `show`.
---@param state table
function operation.flush(state)
  local text = state.unseen
  state.unseen = ""
  while text:find "%S" do
    local piece = narration.first_piece(text, PIECE_MAX)
    core.note("say", 0, (piece:gsub("%s+$", "")))
    text = text:sub(#piece + 1):gsub("^\n", "")
  end
end

---Appends text to the operation's output. With further arguments, `text` is a format string.
---@param state table
---@param text string
---@param ... any
function operation.put(state, text, ...)
  local console = state.console
  if select("#", ...) > 0 then text = format(console and console.worded(text) or text, ...) end
  if console then console.write(text) end
  state.printed[#state.printed + 1] = text
  if state.show then state.unseen = state.unseen .. text end
end

---Tells the terminal what kind of output follows, such as "error". It does nothing unless the operation was typed there.
---@param state table
---@param ... any
function operation.section(state, ...)
  if state.console then state.console.section(...) end
end

---Prints an error that the tool has found in the cluster, and adds it to state.problems, which makes --cluster check fail.
---@param state table
---@param text string
---@param ... any
function operation.problem(state, text, ...)
  state.problems[#state.problems + 1] = format(text, ...)
  operation.put_error(state, "%s", state.problems[#state.problems])
end

---@param state table
---@param text string
---@param ... any
function operation.put_error(state, text, ...)
  operation.section(state, "error")
  operation.put(state, text .. "\n", ...)
  operation.section(state, "plain")
end

---Prints the reason and ends the operation.
---@param state table
---@param text string
---@param ... any
---@return any never
function operation.abort(state, text, ...)
  operation.put_error(state, text, ...)
  error({ failure = select("#", ...) > 0 and format(text, ...) or text }, 0)
end

---Ends the operation without printing.
---@param why string
function operation.stop(why) error({ failure = why }, 0) end

local common_options = { background = "boolean", show = "boolean", dies_after = "number" }

---Validates the options of an operation against `allowed`, and against the options that all operations have.
---@param given any
---@param allowed table<string, string>
---@param what string
---@return table given
function operation.check_options(given, allowed, what)
  local all = {}
  for _, list in ipairs { allowed, common_options, credentials.options } do
    for name, kind in pairs(list) do all[name] = kind end
  end
  check.options(given, all, what, "operation")
  if given.dies_after then check.integer(given.dies_after, 0, 1 << 40, what .. ": dies_after") end
  credentials.given(given, what)
  return given
end

---Formats a plan as ranges such as "0-99=FROM>TO". `moves` is a flat list of triples: slot, index of the source, index of the target.
---@param state table
---@param moves integer[]
---@param name fun(member: table): any
---@return string
function operation.plan_text(state, moves, name)
  local words, first = {}, 1
  for i = 1, #moves, 3 do
    local goes_on = moves[i + 3] == moves[i] + 1 and moves[i + 4] == moves[i + 1] and moves[i + 5] == moves[i + 2]
    if not goes_on then
      local range = moves[first] == moves[i] and moves[i] or moves[first] .. "-" .. moves[i]
      words[#words + 1] = format("%s=%s>%s", range, name(state.members[moves[i + 1]]), name(state.members[moves[i + 2]]))
      first = i + 3
    end
  end
  return table.concat(words, " ")
end

---Records the start of the operation, once. An operation from the terminal starts only with its first change, after its checks and prompts.
---@param state table
function operation.begin(state)
  if not state.name or state.number then return end
  state.number = core.operation(0, 0, state.name)
  local fault, seed = core.note_operation(state.name)
  if fault and require("drills.during").accepts(fault) then require("drills.during").attach(state, fault, seed) end
end

---Declares the nodes that the operation works on from now on: the source and target of a migration, or the node that joins, leaves,
---restarts or changes its role, with its primary if that is known.
---@param state table
---@param step { source: Node?, target: Node?, changed: Node?, primary: Node? }
function operation.involve(state, step)
  if state.on_step then state.on_step(state, step) end
end

---@param state table
---@param moves integer[]
function operation.record_plan(state, moves)
  operation.begin(state)
  core.operation(1, state.number, operation.plan_text(state, moves, function(member) return registry.node_hosts[member.node] end))
end

---@param state table
---@param slot integer
---@param from table
---@param to table
---@param keys integer
function operation.record_move(state, slot, from, to, keys)
  if state.number then core.operation(2, state.number, "", slot, registry.node_hosts[from.node], registry.node_hosts[to.node], keys) end
end

-- Whether the script has started the present operation with a call whose result it discards.
local function is_result_discarded()
  local called = core.discarded_call()
  for name in pairs(called and operation.methods or {}) do
    if called == cluster_methods[name] then return true end
  end
  return called == operation_methods.again
end

-- Records a failed expectation for an operation that has failed, unless its result is read or a fault was injected.
-- Only the warning names the line, because a saved run must have the same trace and its lines differ.
local function fail_run_if_unread(state)
  if not state.is_discarded or state.on_end or core.has_injected_fault() then return end -- a drill reads the result in on_end
  local text = format("%s has failed, and its result is not read: %s", state.method, state.err)
  local function record()
    if state.is_discarded then core.note("expect", 0, narration.format("expect", "%s", text)) end
  end
  if core.source():find ":%s*operation%s*%(" then scheduler.at_end(record) else record() end -- c:operation() can still read the result
end

local function run(state, work)
  if not state.console then operation.begin(state) end
  local ok, result, err = pcall(work, state) ---@type boolean, any, any
  operation.disconnect(state)
  operation.flush(state)
  if not ok then
    if type(result) ~= "table" or not result.failure then error(result, 0) end
    result, err = nil, result.failure
  end
  local is_killed = state.over
  if not is_killed then
    state.over, state.result, state.err = true, result, err
    local is_reported = state.raises or state.console
    if result == nil and err and not is_reported then
      core.warn(state.line, state.method .. " failed", err, state.name ~= nil, state.show)
      if err:find "\"CLUSTERDOWN[^\"]*\" to MIGRATE" then require("mistakes").target_is_down(state.line) end
    end
  end
  if state.number then core.operation(3, state.number, state.err or "", 0, 0, 0, 0, state.result ~= nil) end
  if not is_killed and result == nil and err and not state.raises then fail_run_if_unread(state) end
  if state.on_end then state.on_end() end
end

local latest -- the state of the most recent operation
local function handle_of(state)
  if not state.handle then
    state.handle = object.new(Operation)
    states[state.handle] = state
  end
  return state.handle
end

---Runs `work` as an administrative operation; with options.background, only starts it and returns an object that controls it. A failure also
---causes a warning, and fails the run if the script discards the result. With `only_reads`, the trace does not record the operation.
---@param method string
---@param options table
---@param work fun(state: table): any, any
---@param only_reads boolean?
---@return any result
---@return any error
---@return string? output
function operation.run(method, options, work, only_reads)
  local name = not only_reads and method or nil
  local state = { name = name, printed = {}, unseen = "", problems = {}, conns = {}, sent = 0, over = false, waits_for = "", show = options.show,
    dies_after = options.dies_after, pace = options.pace and duration.to_ns(options.pace, "pace") }
  state.method, state.line, state.login = method, core.caller(), credentials.given(options, method)
  if options.console then state.console, state.login = options.console, state.login or false end
  if name then latest = state end
  state.is_discarded = name and not options.dies_after and is_result_discarded() -- with dies_after, the script does not expect a result
  function state.again()
    if state.console then fail("this operation was started in the terminal; enter its command again") end
    return operation.run(method, { background = true, show = options.show, pace = options.pace, user = options.user, password = options.password },
      work, only_reads)
  end
  if not options.background then
    run(state, work)
    return state.result, state.err, operation.text(state)
  end
  scheduler.spawn(function() run(state, work) end)
  return handle_of(state)
end

---@return boolean
function operation.is_running() return latest ~= nil and not latest.over end

---@param self Cluster
---@return Operation
function cluster_methods.operation(self)
  registry.nodes_of(self, "operation")
  if not latest then fail("no operation has started yet; start one first, such as c:rolling_restart() or c:reshard {}") end
  latest.is_discarded = false
  return handle_of(latest)
end

return operation
