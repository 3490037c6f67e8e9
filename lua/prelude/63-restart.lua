-- Nodes restart without harm: rolling_restart and resize. Before a primary stops, a replica takes over from it; before any node stops, all
-- others of its shard have their copies.
;(function() -- names of its own: Lua allows 200 in the whole prelude
local put = manager.put
local START, VOTERS = 600 * S, 60 * S
local HANDOVER, TRIES = 6 * S, 5 -- Redis gives up a manual failover after 5 s

-- Handing over -------------------------------------------------------------------------------------------------------------------

local function role_of(state, node)
  local info = manager.info_of(state, node, "replication")
  return info and info.role, info and info.master_host
end

-- A primary votes only for a replica, and over its own connection to it. Of a node that has just started or changed its role not all know that yet.
local function await_voters(state, node, old)
  local look = manager.look(state)
  local id, role = look.of[node].id, "slave " .. look.of[old].id
  manager.poll(state, format("all primaries know that %s copies %s", node, old), VOTERS, function()
    for _, row in ipairs(look.rows) do
      if row.slots > 0 and row.answers then
        local text = manager.talk(state, row.node, "CLUSTER NODES")
        local line = text and manager.line_with(text, id)
        if text and (not line or line:find(" disconnected", 1, true) or not line:find(role, 1, true)) then return false end
      end
    end
    return true
  end)
end

-- OK to CLUSTER FAILOVER means accepted. Whether it was done is seen at the roles, of both.
function manager.steps.promote(state, step)
  local node, old = step[2], step.other
  for _ = 1, TRIES do
    if role_of(state, node) == "master" then break end
    manager.await_copy(state, node, old)
    await_voters(state, node, old)
    manager.order(state, node, "CLUSTER FAILOVER")
    if manager.poll(state, format("%s is a primary", node), HANDOVER, function() return role_of(state, node) == "master" end) then break end
  end
  if role_of(state, node) ~= "master" then
    manager.refuse(state, "%s is still a replica after %d times CLUSTER FAILOVER. Can it reach %s and a majority of the primaries?", node, TRIES, old)
  end
  manager.await(state, format("%s follows %s", old, node), START, format("%s does not follow %s, which took over from it.", old, node), function()
    local role, host = role_of(state, old)
    return role == "slave" and host == node.ip or not role -- one that has died follows when it is back
  end)
end

-- The zone with the fewest primaries gets the next one. `primaries` has their numbers by zone, and is kept up to date.
local function choose_heir(shard, primaries)
  local best
  for _, row in ipairs(shard.replicas) do
    local count = primaries[row.node.zone] or 0
    if row.answers and (not best or count < (primaries[best.node.zone] or 0)) then best = row end
  end
  if best then
    local from, to = shard.primary.node.zone, best.node.zone
    primaries[from] = (primaries[from] or 0) - 1
    primaries[to] = (primaries[to] or 0) + 1
  end
  return best
end
manager.choose_heir = choose_heir

function manager.primaries_by_zone(look)
  local counts = {}
  for _, row in ipairs(look.rows) do
    if row.slots > 0 then counts[row.node.zone] = (counts[row.node.zone] or 0) + 1 end
  end
  return counts
end

-- Restarting ---------------------------------------------------------------------------------------------------------------------

-- All other nodes of the shard have their copies: it can do without this one.
function manager.await_others(state, look, row)
  local primary = row.primary or row
  for _, other in ipairs(manager.replicas(look, primary)) do
    if other ~= row then manager.await_copy(state, other.node, primary.node) end
  end
end

-- One that does not answer is killed. `state.change(node)` may do something to the machine meanwhile.
local function stop(state, row, alone)
  local node, host = row.node, host_numbers[row.node]
  if row.answers then
    local _, wrong, silent = manager.order(state, node, alone and "SHUTDOWN SAVE" or "SHUTDOWN", true)
    if not silent then manager.refuse(state, "%s does not shut down: %s", node, wrong or "no reason is given") end
  end
  local status = core.status(host)
  if status == "running" or status == "frozen" then process("kill", host) end
end

-- Between two nodes; whoever watches is told.
local function rest(state)
  if not state.rest or state.restarted == 0 then return end
  state.waits_for = format("the pause of %s is over", span(state.rest))
  manager.tell_step(state)
  core.sleep(state.rest)
  state.waits_for = ""
  manager.tell_step(state)
end

-- Nobody serves the slots of a primary without replicas while it restarts; what it has is saved first.
local function start_anew(state, row, alone)
  local node = row.node
  rest(state)
  if alone then
    put(state, "  %s has no replica: nobody serves its slots until it is back. It saves its keys first.\n", node)
    state.alone[#state.alone + 1] = node
  end
  stop(state, row, alone)
  if state.change then state.change(node) end
  process("start", host_numbers[node])
  state.notes.started = node
  state.restarted = state.restarted + 1
end

function manager.await_serving(state, node)
  manager.await(state, format("%s says cluster_state:ok", node), START, format("%s says cluster_state:fail for %s.", node, span(START)), function()
    return (manager.talk(state, node, "CLUSTER INFO") or ""):find("cluster_state:ok", 1, true)
  end)
end

function manager.steps.restart(state, step, look)
  local node, notes = step[2], state.notes
  local row = look.of[node]
  manager.await_others(state, look, row)
  if notes.started ~= node then start_anew(state, row, row.slots > 0 and #manager.replicas(look, row) == 0) end
  manager.await(state, format("%s answers again", node), START, format("%s does not answer %s after its start.", node, span(START)), function()
    if core.ended_badly(host_numbers[node]) then
      notes.started = nil -- the next try starts it anew
      manager.refuse(state, "%s has ended with an error right after its start. Its log says why.", node)
    end
    return manager.info_of(state, node, "server")
  end)
  if row.primary then manager.await_copy(state, node, row.primary.node) end
  manager.await_serving(state, node)
  notes.started, notes.done[node] = nil, true
end

-- The shards in an order that stays when roles change: by the first of their nodes.
local function in_order(look)
  local list = manager.shards(look)
  for _, shard in ipairs(list) do
    shard.first = shard.primary.place
    for _, row in ipairs(shard.replicas) do shard.first = math.min(shard.first, row.place) end
  end
  sort(list, function(a, b) return a.first < b.first end)
  return list
end

-- What is left for these nodes (a set): in each shard first those that do not run, then the replicas, and at last the primary.
local function plan_restarts(look, left)
  local steps, primaries = {}, manager.primaries_by_zone(look)
  local function restart(row) steps[#steps + 1] = { "restart", row.node } end
  for _, shard in ipairs(in_order(look)) do
    local primary = shard.primary
    for _, answers in ipairs { false, true } do
      for _, row in ipairs(shard.replicas) do
        if left[row.node] and row.answers == answers then restart(row) end
      end
    end
    if left[primary.node] then
      local heir = primary.answers and choose_heir(shard, primaries)
      if heir then steps[#steps + 1] = { "promote", heir.node, other = primary.node } end
      restart(primary)
    end
  end
  return steps
end

-- The operator notes who has restarted, so that the next one goes on if it dies.
local function restart_all(state, key, nodes, change)
  local all = manager.notes(state.cluster)
  local notes = all[key] or { done = {} }
  all[key], state.notes, state.change = notes, notes, change
  state.alone, state.restarted = {}, 0
  local steps = manager.carry_out(state, function(look)
    local left = {}
    for _, node in ipairs(nodes) do left[node] = not notes.done[node] end
    return plan_restarts(look, left)
  end)
  all[key] = nil
  local promoted = 0
  for _, step in ipairs(steps) do
    if step[1] == "promote" then promoted = promoted + 1 end
  end
  return strict({ restarted = state.restarted, promoted = promoted, alone = state.alone, took = span(core.now() - state.began) },
    "what a restart returns")
end

-- c:resize(node, { memory = "16GB" }): another machine under this node, with the care of a rolling restart
function cluster_methods.resize(self, node, options)
  manager.must_be_member(nodes_of(self, "resize"), node, "resize")
  if type(options) ~= "table" then fail("resize wants the new machine, as in c:resize(c.n1, { memory = \"16GB\" }), not %s", shown(options)) end
  local allowed, machine = { pace = "any" }, {}
  for name, kind in pairs(machine_options) do allowed[name], machine[name] = kind, options[name] end
  manager.check_options(options, allowed, "resize")
  if next(machine) == nil then fail("resize wants at least one of %s", concat(names_of(machine_options), ", ")) end
  machine_values(host_numbers[node], machine, "resize") -- a mistake is told before anything stops
  return manager.operate_on(self, "resize", options, function(state)
    return restart_all(state, "resize " .. node.name, { node }, function() set_machine(host_numbers[node], machine, "resize") end)
  end)
end

-- c:rolling_restart { pause = "5s", conf = text, profile = "valkey-9.1" }: every node restarts, and nobody notices
function cluster_methods.rolling_restart(self, options)
  nodes_of(self, "rolling_restart")
  options = options or {}
  manager.check_options(options, { pause = "any", pace = "any", conf = "string", profile = "string" }, "rolling_restart")
  local rest = options.pause and ns_of(options.pause, "rolling_restart: pause")
  return manager.operate_on(self, "rolling_restart", options, function(state)
    state.rest = rest
    local name = "restart " .. (options.profile and options.profile .. " " or "") .. (options.conf or "")
    return restart_all(state, name, { unpack(state.nodes) }, (options.conf or options.profile) and function(node)
      if options.conf then node:write_conf(options.conf) end
      if options.profile then set_profile(host_numbers[node], options.profile, "rolling_restart") end
    end)
  end)
end
end)()
