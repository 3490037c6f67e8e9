-- This module implements c:replace and c:drain, and the steps that operations share: add a node, make it a replica, move slots, and remove a node.
local core = require "core"
local duration, object = require "base.duration", require "base.object"
local resp, tables = require "base.resp", require "base.tables"
local clusters, machines, servers = require "hosts.clusters", require "hosts.machines", require "hosts.nodes"
local processes, registry = require "hosts.processes", require "hosts.registry"
local admin, executor, migration = require "admin.cli", require "admin.executor", require "admin.migrate"
local operation, restart, session = require "admin.operation", require "admin.restart", require "admin.session"
local atomic, causes, topology = require "admin.atomic", require "admin.causes", require "admin.topology"
local format, put, cluster_methods = string.format, operation.put, operation.methods

local replace = {}
local START_TIMEOUT, JOIN_TIMEOUT = 600 * duration.SECOND, 120 * duration.SECOND
local FORGET_TIMEOUT = 50 * duration.SECOND -- gossip brings a forgotten node back after 60 s
local REDIRECT_TIME = 5 * duration.SECOND

-- Returns the next free name with the prefix of `like`: "n7" if "n6" is the highest in use.
local function next_name(like)
  local prefix, highest = like.name:match "^(.-)%d*$", 0
  for host = 0, registry.host_count - 1 do
    local number = tonumber(registry.by_host[host].name:match("^" .. prefix .. "(%d+)$"))
    if number and number > highest then highest = number end
  end
  return prefix .. math.tointeger(highest) + 1
end

---Starts a node with the version, redis.conf and machine of `like`. It is not a member yet.
---@param like Node
---@param zone string
---@param what string
---@return Node
function replace.new_node(like, zone, what)
  -- The new node copies the redis.conf of the node `like`, except for a host name in cluster-announce-ip, which would still resolve to `like`.
  local conf = registry.files.conf[registry.node_hosts[like]]:gsub("cluster%-announce%-ip +(%S+)", function(ip)
    return core.parse_ip(ip) == "name" and 'cluster-announce-ip ""'
  end)
  local node = servers.add(next_name(like), zone, conf, 1, what, false, nil, nil, registry.files.profile[registry.node_hosts[like]])
  registry.files.others[registry.node_hosts[node]] = registry.files.others[registry.node_hosts[like]]
  core.set_machine(registry.node_hosts[node], machines.values(registry.node_hosts[like], {}, what))
  core.process("start", registry.node_hosts[node])
  return node
end

local function join_list(state, node)
  tables.remove(executor.notes(state.cluster).spares or {}, node)
  if tables.index_of(state.nodes, node) then return end
  state.nodes[#state.nodes + 1], registry.members[state.cluster].names[node.name] = node, node
  clusters.set_member(state.cluster, node, true)
end

local function copy_functions(state, from, node)
  local functions = session.request(state, from, "FUNCTION LIST")
  if not functions or #functions == 0 or #(session.request(state, node, "FUNCTION LIST") or functions) > 0 then return end
  session.command(state, node, "FUNCTION RESTORE " .. resp.quoted(session.request(state, from, "FUNCTION DUMP") or ""))
end

local function all_know(state, node, id)
  local member = session.request(state, node, "CLUSTER NODES")
  if not member then return false end
  for _, each in ipairs(state.nodes) do
    local text = each ~= node and session.request(state, each, "CLUSTER NODES")
    if text and not topology.is_isolated_replica(text) then
      local line = topology.line_with(text, id)
      local other = topology.line_at(member, each)
      if not line or line:find("handshake", 1, true) or not other or other:find("handshake", 1, true) then return false end
    end
  end
  return true
end

-- Begins to add a node: starts it if necessary, resets it if it is a replica, and sends CLUSTER MEET, so that it joins as an empty primary.
---@param state table
---@param step table
---@param view table
function executor.starts.add(state, step, view)
  local node = step[2]
  if core.status(registry.node_hosts[node]) == "dead" then processes.control("start", registry.node_hosts[node]) end
  step.id = session.await(state, format("%s has started", node), START_TIMEOUT, function()
    return causes.describe(state, { node }, "%s failed to start.", node)
  end, function()
    return session.request(state, node, "CLUSTER MYID")
  end)
  local row = view.of[node]
  if row and row.is_replica then
    local primary = row.primary
    if primary and #topology.replicas(view, primary) == 1 then put(state, "  %s has no replica left.\n", primary.node) end
    executor.notes(state.cluster).joining = node
    session.command(state, node, "CLUSTER RESET SOFT")
  end
  copy_functions(state, view.speaker.node, node)
  local _, err = session.command(state, node, format("CLUSTER MEET %s %d", view.speaker.node.ip, view.speaker.node.port))
  if err then operation.abort(state, "%s", resp.describe_error(node.name, err, "CLUSTER MEET")) end
end

---@param state table
---@param step table
---@param view table
function executor.actions.add(state, step, view)
  local node, id = step[2], step.id
  session.await(state, format("all nodes know %s", node), JOIN_TIMEOUT, function()
    return causes.describe(state, { node }, "Not all nodes know %s after %s. Check that they can reach it.", node, duration.from_ns(JOIN_TIMEOUT))
  end, function() return all_know(state, node, id) end)
  -- If the added node was a replica and has been reset, the cluster remembers it with its old primary's config epoch, so its own must rise above that.
  if view.of[node] then session.command(state, node, "CLUSTER BUMPEPOCH") end
  join_list(state, node)
  executor.notes(state.cluster).joining = nil
end

---@param state table
---@param step table
function executor.starts.follow(state, step)
  local node, primary = step[2], step.other
  local id, answer = session.request(state, primary, "CLUSTER MYID"), "nothing"
  session.await(state, format("%s knows %s", node, primary), JOIN_TIMEOUT, function()
    return not id and causes.of_nodes(state, { primary }) or resp.describe_error(node.name, answer, "CLUSTER REPLICATE")
  end, function()
    local reply, err = session.command(state, node, "CLUSTER REPLICATE " .. (id or ""))
    answer = err or answer
    return reply
  end)
end

---@param state table
---@param step table
function executor.actions.follow(state, step) topology.await_sync(state, step[2], step.other) end

-- Takes over the slots of a dead owner without replicas: the new owner claims them without their keys, and bumps its epoch.
local function adopt(state, step)
  local words = tables.map(tables.ranges(step.slots), function(range) return table.concat(range, " ") end)
  put(state, "  %s is unreachable and has no replica: its keys are lost.\n", step[2])
  for _, word in ipairs { "DELSLOTSRANGE", "ADDSLOTSRANGE" } do session.command(state, step.other, format("CLUSTER %s %s", word, table.concat(words, " "))) end
  local _, err = session.command(state, step.other, "CLUSTER BUMPEPOCH")
  if err then operation.abort(state, "%s", resp.describe_error(step.other.name, err, "CLUSTER BUMPEPOCH")) end
end

local function move_atomically(state, from, to, slots)
  local moves, source, target = {}, tables.index_of(state.members, from), tables.index_of(state.members, to)
  for _, slot in ipairs(slots) do moves[#moves + 1], moves[#moves + 2], moves[#moves + 3] = slot, source, target end
  state.moved.keys = state.moved.keys + atomic.move(state, moves, true)
  state.moved.slots = state.moved.slots + #slots
  executor.notes(state.cluster).handed_over_at = core.now()
end

local function record_moves(state)
  if state.planned then return end
  local moves, places = {}, {}
  for i, member in ipairs(state.members) do places[member.node] = i end
  for _, step in ipairs(state.left) do
    for _, slot in ipairs(step[1] == "move" and places[step[2]] and places[step.other] and step.slots or {}) do
      moves[#moves + 1], moves[#moves + 2], moves[#moves + 3] = slot, places[step[2]], places[step.other]
    end
  end
  operation.record_plan(state, moves)
  state.planned = true
end

---@param state table
---@param step table
---@param view table
function executor.actions.move(state, step, view)
  if not view.of[step[2]].answers then return adopt(state, step) end
  restart.await_serving(state, step.other) -- a node that has just joined refuses keys for a few seconds
  topology.await_epoch(state, step.other, step[2])
  admin.load(state, state.nodes)
  record_moves(state)
  local ends = {}
  for _, member in ipairs(state.members) do ends[member.node] = member end
  for _, node in ipairs { step[2], step.other } do
    if not ends[node] then operation.abort(state, "%s", causes.of_nodes(state, { node }) or format("%s is marked FAIL.", node)) end
  end
  if atomic.is_chosen(state, state.atomic) then return move_atomically(state, ends[step[2]], ends[step.other], step.slots) end
  for _, slot in ipairs(step.slots) do
    state.moved.slots = state.moved.slots + 1
    state.moved.keys = state.moved.keys + migration.move(state, ends[step[2]], ends[step.other], slot, { pipeline = 10, quiet = true })
    executor.notes(state.cluster).handed_over_at = core.now()
  end
end

-- Waits until clients have had time to be redirected, because their slot maps still point to the former primaries.
local function await_clients(state)
  local since = executor.notes(state.cluster).handed_over_at
  local remaining = since and since + REDIRECT_TIME - core.now() or 0
  if remaining <= 0 then return end
  session.poll(state, "clients have been redirected", remaining, function() return state.over end)
end

-- Removes a node: all other nodes must get CLUSTER FORGET within 60 s, or gossip brings it back. With step.graceful, it first gets time to
-- redirect clients. Finally it is powered off, because clients would count each idle connection that SHUTDOWN closes as an error.
---@param state table
---@param step table
---@param view table
function executor.actions.remove(state, step, view)
  local node = step[2]
  local row = view.of[node]
  if step.graceful then await_clients(state) end
  executor.notes(state.cluster).leaving = node
  local refusal
  session.await(state, format("all nodes have forgotten %s", node), FORGET_TIMEOUT, function() return refusal end, function()
    local forgotten = row.id ~= ""
    for _, each in ipairs(state.nodes) do
      local text = each ~= node and forgotten and session.request(state, each, "CLUSTER NODES")
      if text and topology.line_with(text, row.id) then
        local _, err = session.command(state, each, "CLUSTER FORGET " .. row.id)
        refusal = err and not err:find "Unknown node" and resp.describe_error(each.name, err, "CLUSTER FORGET")
        if refusal then return false end
      end
    end
    return true
  end)
  if row.answers then session.command(state, node, "CLUSTER RESET SOFT") end
  core.process("power_off", registry.node_hosts[node]) -- the error for a node that is already off is ignored
  registry.expected_status[registry.node_hosts[node]] = "dead"
  tables.remove(state.nodes, node)
  registry.members[state.cluster].names[node.name] = nil
  clusters.set_member(state.cluster, node, false)
  executor.notes(state.cluster).leaving = nil
end

---Divides the slots of one node equally among the targets.
---@param view table
---@param from table
---@param targets table[]
---@return table[] steps
function replace.share_slots(view, from, targets)
  local steps, slots = {}, {}
  local owner = topology.slot_owners(view.rows)
  for slot = 0, 16383 do
    if owner[slot] == from then slots[#slots + 1] = slot end
  end
  local at = 0
  for i, target in ipairs(targets) do
    local upto = #slots * i // #targets
    if upto > at then steps[#steps + 1] = { "move", from.node, other = target.node, slots = table.move(slots, at + 1, upto, 1, {}) } end
    at = upto
  end
  return steps
end

local function with_fewest_replicas(view, except)
  local best, fewest
  for _, row in ipairs(view.rows) do
    if row.slots > 0 and row.answers and row ~= except then
      local count = #topology.replicas(view, row)
      if not best or count < fewest then best, fewest = row, count end
    end
  end
  return best
end

-- Plans the steps that replace a node: add and synchronize the new node, promote it if necessary, and remove the old one.
local function plan_replace(view, old, new)
  local steps = {}
  local from, to = view.of[old], view.of[new]
  if not from then return steps end
  if not to then steps[1] = { "add", new } end
  local is_lost = from.slots > 0 and not from.answers -- the old node is a dead primary that no replica has taken over from
  local primary = to and (to.primary or to.slots > 0 and to) or from.primary or from.slots > 0 and from or with_fewest_replicas(view, from)
  if is_lost then
    for _, step in ipairs(replace.share_slots(view, from, { { node = new } })) do steps[#steps + 1] = step end
  elseif primary and primary ~= to then
    if not to or not to.primary then steps[#steps + 1] = { "follow", new, other = primary.node } end
    if from.slots > 0 then steps[#steps + 1] = { "promote", new, other = old } end
  end
  steps[#steps + 1] = { "remove", old, graceful = from.answers }
  return steps
end

-- Returns the zone for a replacement: that of the old node, or if that is unknown (in a twin, for a node without an address), a zone other than its primary's.
local function zone_for(nodes, node)
  if node.zone ~= "" then return node.zone end
  local belief
  for _, other in ipairs(nodes) do belief = belief or other ~= node and other:sees(node) end
  local taken = belief and belief.follows and belief.follows.zone
  for _, other in ipairs(nodes) do
    if other.zone ~= "" and other.zone ~= taken then return other.zone end
  end
  return ""
end

---@param self Cluster
---@param node Node
---@param options PacedOptions?
---@return Node|Operation|nil result
---@return string? error
---@return string? output
function cluster_methods.replace(self, node, options)
  local nodes = registry.nodes_of(self, "replace")
  registry.host_of(node, "replace: the node")
  local notes, key = executor.notes(self), "replace " .. node.name
  if not notes[key] then executor.check_member(nodes, node, "replace") end -- a resumed replacement skips this check: it might have removed the node already
  options = operation.check_options(options or {}, { pace = "any" }, "replace")
  return executor.run(self, "replace", options, function(state)
    notes[key] = notes[key] or replace.new_node(node, zone_for(nodes, node), "replace")
    local new = notes[key]
    executor.execute(state, function(view) return plan_replace(view, node, new) end)
    notes[key] = nil
    return new
  end)
end

-- Plans the steps that empty a node: promote one of its replicas or, without one, move its slots to the other primaries; then reset it.
local function plan_drain(view, node)
  local row, steps = view.of[node], {}
  if row.slots > 0 then
    local successor = restart.choose_successor({ primary = row, replicas = topology.replicas(view, row) }, restart.primaries_by_zone(view))
    if successor then
      steps[1] = { "promote", successor.node, other = node }
    else
      local others = tables.filter(view.rows, function(each) return each.slots > 0 and each ~= row and each.answers end)
      steps = replace.share_slots(view, row, others)
    end
  end
  if row.slots > 0 or row.is_replica then steps[#steps + 1] = { "add", node, again = true } end
  return steps
end

---@param self Cluster
---@param node Node
---@param options PacedOptions?
---@return DrainResult|Operation|nil result
---@return string? error
---@return string? output
function cluster_methods.drain(self, node, options)
  executor.check_member(registry.nodes_of(self, "drain"), node, "drain")
  options = operation.check_options(options or {}, { pace = "any" }, "drain")
  return executor.run(self, "drain", options, function(state)
    local successor
    for _, step in ipairs(executor.execute(state, function(view)
      if not view.of[node].answers then
        operation.abort(state, "%s", causes.describe(state, { node }, "Replace %s with c:replace(%s).", node, node))
      end
      return plan_drain(view, node)
    end)) do
      if step[1] == "promote" then successor = step[2] end
    end
    return object.strict({ heir = successor, slots = state.moved.slots, keys = state.moved.keys, took = duration.from_ns(core.now() - state.began) }, "the result of drain",
      { heir = true })
  end)
end

return replace
