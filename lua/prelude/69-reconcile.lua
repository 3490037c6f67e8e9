-- c:reconcile(desired): look, compare, act. One small action a call, and none without a majority.
;(function() -- names of its own: Lua allows 200 in the whole prelude
local put = manager.put

-- What a function of the script gets: what the nodes say, and nothing that only the simulator knows.
local function count_fails(look, row)
  local count = 0
  for _, voter in ipairs(look.rows) do
    local at = voter.answers and voter.slots > 0 and row.id ~= "" and voter.text:find("\n" .. row.id, 1, true)
    local flags = at and voter.text:match("^%x+ %S+ (%S+)", at + 1) or ""
    if (flags .. ","):find(",fail,", 1, true) then count = count + 1 end
  end
  return count
end

local function view_of(look)
  local primaries, reached = manager.voters(look)
  local view = { nodes = {}, primaries = primaries, reached = reached }
  for i, row in ipairs(look.rows) do
    view.nodes[i] = strict({ node = row.node, zone = row.node.zone, answers = row.answers, is_dead = row.refuses or false,
      role = row.is_replica and "replica" or "primary", primary = row.primary and row.primary.node, slots = row.slots, fails = count_fails(look, row) },
      "a node of the view", { primary = true })
  end
  return strict(view, "the view")
end

-- The small actions of a function. They are done at once, without the care of the operations: what is wise is for the function to decide.
local actions = {
  restart = function(_, node)
    node:restart()
    return format("%s restarts", node)
  end,
  promote = function(state, node)
    local _, wrong = manager.order(state, node, "CLUSTER FAILOVER")
    return wrong and format("%s answers \"%s\" to CLUSTER FAILOVER", node, wrong) or format("%s is told to take over", node)
  end,
  follow = function(state, node, primary)
    host_of(primary, "reconcile: the primary to follow")
    local _, wrong = manager.order(state, node, "CLUSTER REPLICATE " .. (manager.talk(state, primary, "CLUSTER MYID") or ""))
    return wrong and format("%s answers \"%s\" to CLUSTER REPLICATE", node, wrong) or format("%s is told to copy %s", node, primary)
  end,
}

local function check_action(action)
  local names = names_of(actions)
  names[#names + 1] = "replace"
  if type(action) ~= "table" or orders[action] or type(action[1]) ~= "string" then
    fail("reconcile: the function returns an action such as { \"restart\", node }, or nil, not %s", shown(action))
  end
  if not actions[action[1]] and action[1] ~= "replace" then fail("reconcile: there is no action %s%s", shown(action[1]), hint(action[1], names)) end
  host_of(action[2], "reconcile: the node of the action")
end

-- The steps towards a table such as { primaries = 6, replicas = 1, zones = true }: first every node runs, then there are as many as wanted, and
-- then the zones are right.
local function plan_towards(state, look, desired)
  local steps = {}
  for _, row in ipairs(look.rows) do
    if not row.answers then steps[#steps + 1] = { "restart", row.node } end
  end
  if #steps == 0 and desired.primaries then steps = manager.plan_scale(state, look, desired.primaries, desired.replicas) end
  if #steps == 0 and desired.zones then
    local why
    steps, why = manager.plan_zones(look)
    if why then manager.refuse(state, "%s", why) end
  end
  return steps
end

-- Why nothing may be done now; nil when it may.
local function not_now(look)
  local all, reached = manager.voters(look)
  if reached <= all // 2 then return format("Only %d of %d primaries can be reached. Without a majority the operator does nothing.", reached, all) end
end

local function act_for_function(self, options, desired)
  local action
  local _, wrong = manager.operate_on(self, "reconcile", { user = options.user, password = options.password }, function(state)
    local look = manager.look(state)
    local why = not_now(look)
    if why then manager.stop(why) end
    action = desired(view_of(look))
    return true
  end, true)
  if wrong or action == nil then return nil, wrong end
  check_action(action)
  if action[1] == "replace" then
    local new, why = self:replace(action[2], options)
    return new and format("%s replaces %s", new, action[2]), why
  end
  return manager.operate_on(self, "reconcile", options, function(state)
    local text = actions[action[1]](state, action[2], action[3])
    put(state, "%s\n", text)
    return text
  end)
end

local function act_for_table(self, options, desired)
  local left
  local _, wrong = manager.operate_on(self, "reconcile", { user = options.user, password = options.password }, function(state)
    local look = manager.look(state)
    local why = not_now(look)
    if why then manager.stop(why) end
    left = #plan_towards(state, look, desired)
    return true
  end, true)
  if wrong or left == 0 then return nil, wrong end
  return manager.operate_on(self, "reconcile", options, function(state)
    state.notes, state.alone, state.restarted = { done = {} }, {}, 0
    local done = manager.carry_out(state, function(look) return plan_towards(state, look, desired) end, true)
    return done[1] and manager.step_text(done[1])
  end)
end

function cluster_methods.reconcile(self, desired, options)
  nodes_of(self, "reconcile")
  options = options or {}
  manager.check_options(options, { pace = "any" }, "reconcile")
  if options.background then fail "reconcile does one small action; spawn or every lets it work beside the script, as in every(\"1s\", function() c:reconcile(f) end)" end
  if type(desired) == "function" then return act_for_function(self, options, desired) end
  if type(desired) ~= "table" or orders[desired] then
    fail("reconcile wants what is desired, as in { primaries = 6, replicas = 1, zones = true }, or a function, not %s", shown(desired))
  end
  check_options(desired, { primaries = "number", replicas = "number", zones = "boolean" }, "reconcile", "operation")
  if (desired.primaries == nil) ~= (desired.replicas == nil) then fail "reconcile wants primaries and replicas together, as in { primaries = 6, replicas = 1 }" end
  if desired.primaries then
    whole(desired.primaries, 1, 1000, "reconcile: primaries")
    whole(desired.replicas, 0, 20, "reconcile: replicas")
  end
  return act_for_table(self, options, desired)
end
end)()
