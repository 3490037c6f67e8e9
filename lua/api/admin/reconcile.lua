-- c:reconcile(desired): compares the cluster with the desired state and performs one action. It does nothing without a majority.
local check, errors = require "base.check", require "base.errors"
local object, tables = require "base.object", require "base.tables"
local registry = require "hosts.registry"
local executor, operation, scale = require "admin.executor", require "admin.operation", require "admin.scale"
local session, topology, placement = require "admin.session", require "admin.topology", require "admin.zones"
local fail, shown, format, put = errors.fail, errors.shown, string.format, operation.put
local cluster_methods = operation.methods

local function count_fails(view, row)
  local count = 0
  for _, voter in ipairs(view.rows) do
    local at = voter.answers and voter.slots > 0 and row.id ~= "" and voter.text:find("\n" .. row.id, 1, true)
    local flags = at and voter.text:match("^%x+ %S+ (%S+)", at + 1) or ""
    if (flags .. ","):find(",fail,", 1, true) then count = count + 1 end
  end
  return count
end

local function snapshot_of(view)
  local primaries, reached = topology.voters(view)
  local snapshot = { nodes = {}, primaries = primaries, reached = reached }
  for i, row in ipairs(view.rows) do
    snapshot.nodes[i] = object.strict({ node = row.node, zone = row.node.zone, answers = row.answers, is_dead = row.refuses or false,
      role = row.is_replica and "replica" or "primary", primary = row.primary and row.primary.node, slots = row.slots, fails = count_fails(view, row) },
      "the node entry", { primary = true })
  end
  return object.strict(snapshot, "the view")
end

-- The actions that a scenario can request from the function that it passes to c:reconcile. They run immediately, without the safety checks of operations like c:scale.
local actions = {
  restart = function(_, node)
    node:restart()
    return format("%s restarts", node)
  end,
  promote = function(state, node)
    local _, err = session.command(state, node, "CLUSTER FAILOVER")
    return err and format("%s replied \"%s\" to CLUSTER FAILOVER", node, err) or format("%s accepted CLUSTER FAILOVER", node)
  end,
  follow = function(state, node, primary)
    registry.host_of(primary, "reconcile: the primary to follow")
    local _, err = session.command(state, node, "CLUSTER REPLICATE " .. (session.request(state, primary, "CLUSTER MYID") or ""))
    return err and format("%s replied \"%s\" to CLUSTER REPLICATE", node, err) or format("%s is configured to replicate %s", node, primary)
  end,
}

local function check_action(action)
  local names = tables.names_of(actions)
  names[#names + 1] = "replace"
  if type(action) ~= "table" or tables.creation_order[action] or type(action[1]) ~= "string" then
    fail("reconcile: the function must return nil or an action such as { \"restart\", node }, not %s", shown(action))
  end
  if not actions[action[1]] and action[1] ~= "replace" then fail("reconcile: unknown action %s%s", shown(action[1]), errors.hint(action[1], names)) end
  registry.host_of(action[2], "reconcile: the node of the action")
end

-- Plans the steps towards the desired state of the cluster: first restart unreachable nodes, then scale, then spread over the zones.
local function plan_towards(state, view, desired)
  local unreachable = tables.filter(view.rows, function(row) return not row.answers end)
  local steps = tables.map(unreachable, function(row) return { "restart", row.node } end)
  if #steps == 0 and desired.primaries then steps = scale.plan(state, view, desired.primaries, desired.replicas) end
  if #steps == 0 and desired.zones then
    local why
    steps, why = placement.plan(view)
    if why then operation.abort(state, "%s", why) end
  end
  return steps
end

-- Calls `read` with the topology, in an operation that changes nothing. Returns its result, or nil and the error.
local function inspect(self, options, read)
  local result
  local _, err = executor.run(self, "reconcile", { user = options.user, password = options.password }, function(state)
    local view = topology.inspect(state)
    local why = topology.no_majority(view)
    if why then operation.stop(why) end
    result = read(state, view)
    return true
  end, true)
  return result, err
end

local function act_for_function(self, options, desired)
  local action, err = inspect(self, options, function(_, view) return desired(snapshot_of(view)) end)
  if err or action == nil then return nil, err end
  check_action(action)
  if action[1] == "replace" then
    local new, why = self:replace(action[2], options)
    return new and format("%s replaces %s", new, action[2]), why
  end
  return executor.run(self, "reconcile", options, function(state)
    local text = actions[action[1]](state, action[2], action[3])
    put(state, "%s\n", text)
    return text
  end)
end

local function act_for_table(self, options, desired)
  local left, err = inspect(self, options, function(state, view) return #plan_towards(state, view, desired) end)
  if left == 0 and desired.primaries then executor.notes(self).retiring = {} end
  if err or left == 0 then return nil, err end
  return executor.run(self, "reconcile", options, function(state)
    state.notes, state.alone, state.restarted = { done = {} }, {}, 0
    local done = executor.execute(state, function(view) return plan_towards(state, view, desired) end, true)
    return done[1] and executor.step_text(done[1])
  end)
end

---@param self Cluster
---@param desired DesiredOptions|fun(view: ReconcileView): table?
---@param options PacedOptions?
---@return string? action
---@return string? error
---@return string? output
function cluster_methods.reconcile(self, desired, options)
  registry.nodes_of(self, "reconcile")
  options = operation.check_options(options or {}, { pace = "any" }, "reconcile")
  if options.background then fail "reconcile does not support background; call it periodically, as in every(\"1s\", function() c:reconcile(f) end)" end
  if type(desired) == "function" then return act_for_function(self, options, desired) end
  if type(desired) ~= "table" or tables.creation_order[desired] then
    fail("reconcile expects a function or the desired state, as in { primaries = 6, replicas = 1, zones = true }, not %s", shown(desired))
  end
  check.options(desired, { primaries = "number", replicas = "number", zones = "boolean" }, "reconcile", "operation")
  if (desired.primaries == nil) ~= (desired.replicas == nil) then fail "reconcile expects both primaries and replicas, as in { primaries = 6, replicas = 1 }" end
  if desired.primaries then
    check.integer(desired.primaries, 1, 1000, "reconcile: primaries")
    check.integer(desired.replicas, 0, 20, "reconcile: replicas")
  end
  return act_for_table(self, options, desired)
end
