-- Operations in steps: what an operator does to a cluster that runs, one small step after the other. Each turn of it looks at the
-- cluster, plans what is left to do, and does the first of it. So it can be killed at any command: the next one looks, too, and goes on.
;(function() -- names of its own: Lua allows 200 in the whole prelude
local put, ask = manager.put, manager.ask
local ANSWER_LIMIT = 5 * S -- a node that takes longer counts as one that does not answer

-- Talking ------------------------------------------------------------------------------------------------------------------------

-- The reply, or nil and the error; true behind it when nobody answers. A process that has started anew is connected to again. What is sent
-- `once` may take its time.
function manager.talk(state, node, line, once)
  for _ = 1, 2 do
    local own = state.talks[node] or manager.member(state, node)
    state.talks[node] = own
    local reply, wrong, silent = ask(state, own, line, not once and ANSWER_LIMIT or nil)
    if not silent then return reply, wrong end
    state.talks[node] = nil
    if once or wrong ~= troubles.lost then return nil, wrong, true end
  end
  return nil, troubles.lost, true
end

-- A command that changes something, after the pause that a class needs to see it.
function manager.order(state, node, line, once)
  if state.pace then core.sleep(state.pace) end
  return manager.talk(state, node, line, once)
end

-- The fields of INFO; nil when it does not answer, or still loads.
function manager.info_of(state, node, section)
  local text = manager.talk(state, node, "INFO " .. section)
  if not text then return nil end
  local info = {}
  for key, value in text:gmatch "([%w_]+):([^\r\n]*)" do info[key] = value end
  return info
end

-- Waiting ------------------------------------------------------------------------------------------------------------------------

local tell_step = manager.tell_step

-- Asks again and again until `met` returns something true, which it returns; nil when the limit has passed.
function manager.poll(state, words, limit, met)
  local start, pause = core.now(), 20 * MS
  local result = met()
  if result then return result end
  state.waits_for = words
  tell_step(state)
  put(state, "  waits until %s\n", words)
  while not result and core.now() - start < limit do
    core.sleep(pause)
    pause = math.min(pause * 3 // 2, S // 2)
    result = met()
  end
  state.waits_for = ""
  tell_step(state)
  return result or nil
end

-- The same, and the operation ends with the sentence of `why` when the limit has passed: a text, or a function that returns it.
function manager.await(state, words, limit, why, met)
  return manager.poll(state, words, limit, met) or manager.refuse(state, "%s", type(why) == "function" and why() or why)
end

-- Steps --------------------------------------------------------------------------------------------------------------------------
-- A step is { kind, node, other = node, slots = {...} }, as sim/trace/steps.h has them. `again`: a replica joins anew.

local words = {
  restart = function(step) return format("%s restarts", step[2]) end,
  promote = function(step) return format("%s takes over from %s", step[2], step.other) end,
  add = function(step) return format(step.again and "%s leaves its primary, and joins again without data" or "%s joins", step[2]) end,
  follow = function(step) return format("%s becomes a replica of %s", step[2], step.other) end,
  move = function(step)
    return format(#step.slots == 1 and "%d slot goes from %s to %s" or "%d slots go from %s to %s", #step.slots, step[2], step.other)
  end,
  remove = function(step) return format("%s leaves", step[2]) end,
}
function manager.step_text(step) return words[step[1]](step) end

local function row_of(step)
  local cells = { step[1], host_numbers[step[2]] }
  if step.other then cells[3] = host_numbers[step.other] end
  if step.slots then cells[4] = #step.slots end
  return concat(cells, "\t")
end

-- The list of the trace: what is done, and what is left.
local function list(state, rest)
  local rows = {}
  for i = 1, #state.done do rows[i] = row_of(state.done[i]) end
  for i, step in ipairs(rest) do rows[#state.done + i] = row_of(step) end
  local text = concat(rows, "\n")
  if text ~= state.listed then core.operation(4, state.number, text) end
  state.listed = text
end

manager.steps = {} -- kind -> function(state, step, look) that does it with care

local function do_step(state, step, look)
  state.at = #state.done + 1
  tell_step(state)
  put(state, "%s\n", manager.step_text(step))
  manager.steps[step[1]](state, step, look)
  state.done[#state.done + 1] = step
end

-- One that has left its primary, and whose operator died before it had joined again, comes first.
local function with_joining(state, look, rest)
  local node = manager.notes(state.cluster).joining
  if node and look.of[node] and (not rest[1] or rest[1][1] ~= "add" or rest[1][2] ~= node) then
    return { { "add", node, again = true }, unpack(rest) }
  end
  return rest
end

-- `plan(look)` returns the steps that are left. With `once` only the first is done. Returns the steps that were done.
function manager.carry_out(state, plan, once)
  local most
  state.done, state.at = {}, 0
  manager.mend(state)
  while true do
    if state.stops then state.at, state.stops, state.paused = #state.done + 1, false, true end
    local look = manager.look_calmly(state)
    local rest = with_joining(state, look, plan(look))
    list(state, rest)
    state.left = rest
    most = most or 3 * #rest + 20
    if #rest == 0 then
      if state.moved.slots == 0 or once then break end
      manager.mend(state)
      break
    end
    if #state.done >= most then
      manager.refuse(state, "After %d steps this is still to do: %s. Something undoes what the operator does.", #state.done, manager.step_text(rest[1]))
    end
    do_step(state, rest[1], look)
    if once then break end
  end
  state.at = #state.done + 1
  tell_step(state)
  return state.done
end

-- What an operator writes down, so that the next one goes on if it dies.
function manager.notes(self)
  members[self].notes = members[self].notes or {}
  return members[self].notes
end

-- Runs an operation of steps on this cluster.
function manager.operate_on(self, name, options, work, only_reads)
  return manager.operate(name, options, function(state)
    state.cluster, state.nodes, state.talks = self, members[self].nodes, {}
    state.began, state.moved = core.now(), { slots = 0, keys = 0 }
    return work(state)
  end, only_reads)
end
end)()
