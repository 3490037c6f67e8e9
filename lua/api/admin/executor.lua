-- This module runs step-wise operations, such as c:scale and c:rolling_restart. Each iteration inspects the cluster, plans the remaining steps, and
-- performs the first one. An operation can therefore be killed at any command: the next operation inspects the cluster and continues.
local core = require "core"
local errors, tables = require "base.errors", require "base.tables"
local registry = require "hosts.registry"
local fix, operation, topology = require "admin.fix", require "admin.operation", require "admin.topology"
local fail, format, put = errors.fail, string.format, operation.put

local executor = {}

-- `labels` has the text for each kind of step of an operation. A step is { kind, node, other = node, slots = {...} } (sim/trace/narration/steps.h). An
-- "add" step with the flag `again` resets a replica, which rejoins. Consecutive steps of one kind run concurrently if they have the flag `together`.

local labels = {
  restart = function(step) return format("%s restarts", step[2]) end,
  promote = function(step) return format("%s takes over from %s", step[2], step.other) end,
  add = function(step) return format(step.again and "%s is reset and rejoins without data" or "%s joins", step[2]) end,
  follow = function(step) return format("%s becomes a replica of %s", step[2], step.other) end,
  move = function(step)
    return format(#step.slots == 1 and "%d slot moves from %s to %s" or "%d slots move from %s to %s", #step.slots, step[2], step.other)
  end,
  remove = function(step) return format("%s leaves", step[2]) end,
}
---@param step table
---@return string
function executor.step_text(step) return labels[step[1]](step) end

local function row_of(step)
  local cells = { step[1], registry.node_hosts[step[2]] }
  if step.other then cells[3] = registry.node_hosts[step.other] end
  if step.slots then cells[4] = #step.slots end
  return table.concat(cells, "\t")
end

-- Writes the list of the operation's steps to the trace, if it has changed: the completed ones, and then those still to do (`rest`).
local function record_steps(state, rest)
  local rows = {}
  for i = 1, #state.done do rows[i] = row_of(state.done[i]) end
  for i, step in ipairs(rest) do rows[#state.done + i] = row_of(step) end
  local text = table.concat(rows, "\n")
  if text ~= state.listed then core.operation(4, state.number, text) end
  state.listed = text
end

executor.actions = {} -- kind of step -> function(state, step, view) that performs it; see restart.lua and replace.lua
executor.starts = {} -- kind of step -> optional function that sends the step's first commands, without awaiting their effect

local function start_step(state, step, view)
  local start = executor.starts[step[1]]
  if start then start(state, step, view) end
end

-- Returns the first step of an operation's plan, plus the following steps of the same kind that may run concurrently with it.
local function first_batch(steps)
  local count = 1
  while steps[count].together and steps[count + 1] and steps[count + 1].together do
    if steps[count + 1][1] ~= steps[1][1] then break end
    count = count + 1
  end
  return table.move(steps, 1, count, 1, {})
end

local function do_batch(state, batch, view)
  for i, step in ipairs(batch) do
    state.at = #state.done + 1
    operation.record_step(state)
    operation.involve(state, step.slots and { source = step[2], target = step.other } or { changed = step[2], primary = step.other })
    put(state, "%s\n", executor.step_text(step))
    for _, each in ipairs(i == 1 and batch or {}) do start_step(state, each, view) end
    executor.actions[step[1]](state, step, view)
    state.done[#state.done + 1] = step
  end
end

-- Returns the planned steps `rest`. If an earlier operation was killed after resetting a node, they get a first step that adds that node to the cluster again.
local function with_joining(state, view, rest)
  local node = executor.notes(state.cluster).joining
  if node and view.of[node] and (not rest[1] or rest[1][1] ~= "add" or rest[1][2] ~= node) then
    return { { "add", node, again = true }, table.unpack(rest) }
  end
  return rest
end

---Runs a multi-step operation to its end. Before each step, `plan` computes anew which steps are still needed. With `once`, it stops after the
---first step and those that run concurrently with it.
---@param state table
---@param plan fun(look: table): table[]
---@param once boolean?
---@return table[] done
function executor.execute(state, plan, once)
  local most
  state.done, state.at = {}, 0
  fix.repair(state)
  while true do
    if state.stops then state.at, state.stops, state.paused = #state.done + 1, false, true end
    local view = topology.await_stable(state)
    local rest = with_joining(state, view, plan(view))
    record_steps(state, rest)
    state.left = rest
    most = most or 3 * #rest + 20
    if #rest == 0 then
      if state.moved.slots == 0 or once then break end
      fix.repair(state)
      break
    end
    if #state.done >= most then
      operation.abort(state, "The operation does not converge: after %d steps, this step remains: %s. Check for a concurrent change that reverts it.",
        #state.done, executor.step_text(rest[1]))
    end
    do_batch(state, first_batch(rest), view)
    if once then break end
  end
  state.at = #state.done + 1
  operation.record_step(state)
  return state.done
end

---Returns the table in which operations on this cluster save their progress, so that the next operation can continue one that was killed.
---@param self Cluster
---@return table
function executor.notes(self)
  registry.members[self].notes = registry.members[self].notes or {}
  return registry.members[self].notes
end

---Runs `work` as an administrative operation, after adding the cluster, its nodes and the counters of moved slots and keys to its state.
---@param self Cluster
---@param name string
---@param options table
---@param work fun(state: table): any, any
---@param only_reads boolean?
---@return any result
---@return any error
---@return string? output
function executor.run(self, name, options, work, only_reads)
  return operation.run(name, options, function(state)
    state.cluster, state.nodes, state.talks, state.atomic = self, registry.members[self].nodes, {}, options.atomic
    state.began, state.moved = core.now(), { slots = 0, keys = 0 }
    return work(state)
  end, only_reads)
end

---@param nodes Node[]
---@param node any
---@param method string
function executor.check_member(nodes, node, method)
  registry.host_of(node, method .. ": the node")
  if not tables.index_of(nodes, node) then fail("%s: %s is not a member of the cluster", method, node.name) end
end

return executor
