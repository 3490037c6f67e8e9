-- This module implements c:rolling_restart and c:resize. A replica is promoted before its primary stops, and a node stops only when the rest of its shard is
-- synchronized.
local core = require "core"
local duration, errors = require "base.duration", require "base.errors"
local object, resp, tables = require "base.object", require "base.resp", require "base.tables"
local addresses, machines, servers = require "hosts.addresses", require "hosts.machines", require "hosts.nodes"
local processes, registry = require "hosts.processes", require "hosts.registry"
local causes, executor, operation = require "admin.causes", require "admin.executor", require "admin.operation"
local session, topology = require "admin.session", require "admin.topology"
local fail, shown, format, put = errors.fail, errors.shown, string.format, operation.put
local cluster_methods = operation.methods

local restart = {}
local START_TIMEOUT, VOTERS_TIMEOUT = 600 * duration.SECOND, 60 * duration.SECOND
local FAILOVER_TIMEOUT, TRIES = 6 * duration.SECOND, 5 -- Redis aborts a manual failover after 5 s

local function role_of(state, node)
  local info = session.info(state, node, "replication")
  return info and info.role, info and info.master_host
end

-- Waits until all primaries know `node` as a connected replica of `old`, because they vote only for such a replica. After a restart or a role change, that takes time to
-- propagate.
local function await_voters(state, node, old)
  local view = topology.inspect(state)
  local id, role = view.of[node].id, "slave " .. view.of[old].id
  session.poll(state, format("all primaries know that %s replicates %s", node, old), VOTERS_TIMEOUT, function()
    for _, row in ipairs(view.rows) do
      if row.slots > 0 and row.answers then
        local text = session.request(state, row.node, "CLUSTER NODES")
        local line = text and topology.line_with(text, id)
        if text and (not line or line:find(" disconnected", 1, true) or not line:find(role, 1, true)) then return false end
      end
    end
    return true
  end)
end

-- Promotes a replica. The OK of CLUSTER FAILOVER only means that it was accepted, so the roles of both nodes are polled.
---@param state table
---@param step table
function executor.actions.promote(state, step)
  local node, old, refusal = step[2], step.other, nil
  for _ = 1, TRIES do
    if role_of(state, node) == "master" then break end
    topology.await_sync(state, node, old)
    await_voters(state, node, old)
    refusal = select(2, session.command(state, node, "CLUSTER FAILOVER"))
    if session.poll(state, format("%s is a primary", node), FAILOVER_TIMEOUT, function() return role_of(state, node) == "master" end) then break end
  end
  if role_of(state, node) ~= "master" then
    if refusal then operation.abort(state, "%s", resp.describe_error(node.name, refusal, "CLUSTER FAILOVER")) end
    operation.abort(state, "%s", causes.describe(state, { node, old },
      "%s is still a replica after %d attempts of CLUSTER FAILOVER: check that it can reach %s and a majority of the primaries.", node, TRIES, old))
  end
  session.await(state, format("%s replicates %s", old, node), START_TIMEOUT, format("%s did not become a replica of %s after the failover.", old, node), function()
    local role, host = role_of(state, old)
    return role == "slave" and addresses.leads_to(host, node) or not role -- an old primary that is down becomes a replica when it restarts
  end)
  executor.notes(state.cluster).handed_over_at = core.now()
end

---Chooses the replica to promote, preferring the zone with the fewest primaries. `primaries` has the counts by zone, and is updated.
---@param shard table
---@param primaries table<string, integer>
---@return table? row
function restart.choose_successor(shard, primaries)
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

---@param view table
---@return table<string, integer>
function restart.primaries_by_zone(view)
  local counts = {}
  for _, row in ipairs(view.rows) do
    if row.slots > 0 then counts[row.node.zone] = (counts[row.node.zone] or 0) + 1 end
  end
  return counts
end

---Waits until all replicas in the shard of one node (`row`), except that node itself, are synchronized with their primary.
---@param state table
---@param view table
---@param row table
function restart.await_others(state, view, row)
  local primary = row.primary or row
  for _, other in ipairs(topology.replicas(view, primary)) do
    if other ~= row then topology.await_sync(state, other.node, primary.node) end
  end
end

-- Waits until all nodes know that a promoted replica is now the primary. If the old primary restarted as a replica before a node knew that,
-- the node would consider the shard's slots uncovered.
local function await_owner_known(state, view, primary)
  local function is_outdated(text)
    local at = text and ("\n" .. text):find("\n" .. primary.id .. " ", 1, true) -- a plain search, because a pattern is much slower
    local flags = at and text:match("^%S* %S+ (%S+)", at)
    return flags and flags:find("slave", 1, true)
  end
  local rows = tables.filter(view.rows, function(row) return row.answers and is_outdated(row.text) end)
  session.poll(state, format("all nodes know that %s is a primary", primary.node), VOTERS_TIMEOUT, function()
    rows = tables.filter(rows, function(row) return is_outdated(session.request(state, row.node, "CLUSTER NODES")) end)
    return #rows == 0
  end)
end

-- Stops a node with SHUTDOWN, or kills it if it is unreachable.
local function stop(state, row, alone)
  local node, host = row.node, registry.node_hosts[row.node]
  if row.answers then
    local _, err, silent = session.command(state, node, alone and "SHUTDOWN SAVE" or "SHUTDOWN", true)
    if not silent then operation.abort(state, "%s", causes.of_shutdown(node, err)) end
  end
  local status = core.status(host)
  if status == "running" or status == "frozen" then processes.control("kill", host) end
end

local function pause(state)
  if not state.rest or state.restarted == 0 then return end
  state.waits_for = format("the pause of %s is over", duration.from_ns(state.rest))
  operation.record_step(state)
  core.sleep(state.rest)
  state.waits_for = ""
  operation.record_step(state)
end

-- Restarts a node. A primary without replicas (`alone`) saves its data first. `state.change(node)` reconfigures the node while it is down.
local function stop_and_start(state, row, alone)
  local node = row.node
  pause(state)
  if alone then
    put(state, "  %s has no replica: its slots are unavailable until it has restarted. It saves its data first.\n", node)
    state.alone[#state.alone + 1] = node
  end
  stop(state, row, alone)
  if state.change then state.change(node) end
  processes.control("start", registry.node_hosts[node])
  state.notes.started = node
  state.restarted = state.restarted + 1
end

---@param state table
---@param node Node
function restart.await_serving(state, node)
  local function on_timeout()
    local view = topology.inspect(state)
    local lost = tables.find(view.rows, function(row) return row.slots > 0 and not row.answers end)
    return causes.describe(state, { node, lost and lost.node }, "%s does not report cluster_state:ok after %s.", node, duration.from_ns(START_TIMEOUT))
  end
  session.await(state, format("%s reports cluster_state:ok", node), START_TIMEOUT, on_timeout, function()
    return (session.request(state, node, "CLUSTER INFO") or ""):find("cluster_state:ok", 1, true)
  end)
end

---@param state table
---@param step table
---@param view table
function executor.actions.restart(state, step, view)
  local node, notes = step[2], state.notes
  local row = view.of[node]
  restart.await_others(state, view, row)
  if row.answers and row.primary and row.primary.slots > 0 then await_owner_known(state, view, row.primary) end
  if notes.started ~= node then stop_and_start(state, row, row.slots > 0 and #topology.replicas(view, row) == 0) end
  local function on_timeout() return causes.describe(state, { node }, "%s is still unreachable %s after its start.", node, duration.from_ns(START_TIMEOUT)) end
  session.await(state, format("%s is reachable again", node), START_TIMEOUT, on_timeout, function()
    local exit = causes.of_exit(node)
    if exit then
      notes.started = nil -- forgets that the node was started, so that running the operation again starts it again
      operation.abort(state, "%s", exit)
    end
    return session.info(state, node, "server")
  end)
  if row.primary then topology.await_sync(state, node, row.primary.node) end
  restart.await_serving(state, node)
  notes.started, notes.done[node] = nil, true
end

-- Returns the shards in an order that failovers do not change: by the lowest position that any of their nodes has in the cluster's node list.
local function in_order(view)
  local list = topology.shards(view)
  for _, shard in ipairs(list) do
    shard.first = shard.primary.place
    for _, row in ipairs(shard.replicas) do shard.first = math.min(shard.first, row.place) end
  end
  tables.sort(list, function(a, b) return a.first < b.first end)
  return list
end

-- Plans the restarts of the nodes in `pending`, shard by shard: first unreachable replicas, then the other replicas, then the primary.
local function plan_restarts(view, pending)
  local steps, primaries = {}, restart.primaries_by_zone(view)
  local function add_restart(row) steps[#steps + 1] = { "restart", row.node } end
  for _, shard in ipairs(in_order(view)) do
    local primary = shard.primary
    for _, answers in ipairs { false, true } do
      for _, row in ipairs(shard.replicas) do
        if pending[row.node] and row.answers == answers then add_restart(row) end
      end
    end
    if pending[primary.node] then
      local successor = primary.answers and restart.choose_successor(shard, primaries)
      if successor then steps[#steps + 1] = { "promote", successor.node, other = primary.node } end
      add_restart(primary)
    end
  end
  return steps
end

-- Restarts the nodes one by one. It remembers which have restarted, so that the next operation continues if this one is killed.
local function restart_all(state, key, nodes, change)
  local all = executor.notes(state.cluster)
  local notes = all[key] or { done = {} }
  all[key], state.notes, state.change = notes, notes, change
  state.alone, state.restarted = {}, 0
  local steps = executor.execute(state, function(view)
    local pending = {}
    for _, node in ipairs(nodes) do pending[node] = not notes.done[node] end
    return plan_restarts(view, pending)
  end)
  all[key] = nil
  local promoted = #tables.filter(steps, function(step) return step[1] == "promote" end)
  return object.strict({ restarted = state.restarted, promoted = promoted, alone = state.alone, took = duration.from_ns(core.now() - state.began) },
    "the result of the restart")
end

---@param self Cluster
---@param node Node
---@param options ResizeOptions
---@return RestartResult|Operation|nil result
---@return string? error
---@return string? output
function cluster_methods.resize(self, node, options)
  executor.check_member(registry.nodes_of(self, "resize"), node, "resize")
  if type(options) ~= "table" then fail("resize expects machine options, as in c:resize(c.NODE, { memory = \"16GB\" }), not %s", shown(options)) end
  local allowed, machine = { pace = "any" }, {}
  for name, kind in pairs(machines.options) do allowed[name], machine[name] = kind, options[name] end
  operation.check_options(options, allowed, "resize")
  if next(machine) == nil then fail("resize expects at least one of %s", table.concat(tables.names_of(machines.options), ", ")) end
  machines.values(registry.node_hosts[node], machine, "resize") -- validates the options before anything stops
  return executor.run(self, "resize", options, function(state)
    return restart_all(state, "resize " .. node.name, { node }, function() machines.set(registry.node_hosts[node], machine, "resize") end)
  end)
end

---@param self Cluster
---@param options RollingRestartOptions?
---@return RestartResult|Operation|nil result
---@return string? error
---@return string? output
function cluster_methods.rolling_restart(self, options)
  registry.nodes_of(self, "rolling_restart")
  options = operation.check_options(options or {}, { pause = "any", pace = "any", conf = "string", profile = "string" }, "rolling_restart")
  local rest = options.pause and duration.to_ns(options.pause, "rolling_restart: pause")
  return executor.run(self, "rolling_restart", options, function(state)
    state.rest = rest
    local name = "restart " .. (options.profile and options.profile .. " " or "") .. (options.conf or "")
    return restart_all(state, name, { table.unpack(state.nodes) }, (options.conf or options.profile) and function(node)
      if options.conf then node:write_conf(options.conf) end
      if options.profile then servers.set_profile(registry.node_hosts[node], options.profile, "rolling_restart") end
    end)
  end)
end

return restart
