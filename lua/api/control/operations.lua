-- This module performs the failovers, reshards and node replacements that the command SLOTSCOPE and `serve --chaos` request. Its functions
-- block, so they must run in a task.
local core = require "core"
local duration, errors, object = require "base.duration", require "base.errors", require "base.object"
local registry, tables = require "hosts.registry", require "base.tables"
local health, selection = require "control.health", require "control.selection"
local fail = errors.fail

local operations = {}
local POLL = 5 * duration.MILLISECOND
local FAILOVER_TIMEOUT = 6 * duration.SECOND -- the servers give up after 5 s
local PORTS_TRIED, LISTEN_TIME = 20, 100 * duration.MILLISECOND

local function in_progress(name, work)
  table.insert(health.operations, name)
  local ok, err = pcall(work)
  tables.remove(health.operations, name)
  if not ok then error(err, 0) end
end

---The replica that a failover of this node promotes: the node itself, or its first replica that is in sync.
---@param node Node
---@return Node?
function operations.successor(node)
  if node:role() == "replica" then return node end
  local replicas = tables.filter(selection.replicas_of(node), selection.is_running)
  return tables.find(replicas, function(replica) return replica:replication() == "connected" end) or replicas[1]
end

---Performs a manual failover, and returns when the replica has become a primary.
---@param replica Node
---@param mode "force"|"takeover"|nil
function operations.failover(replica, mode)
  in_progress("failover", function()
    local _, err = replica:failover(mode and { [mode] = true })
    if err then fail("%s refuses the failover: %s", replica.name, (err:gsub("^ERR ", ""))) end
    local deadline = core.now() + FAILOVER_TIMEOUT
    while replica:role() == "replica" and core.now() < deadline do core.sleep(POLL) end
    if replica:role() == "primary" then return end
    fail("%s was not promoted within 5 s; %s", replica.name, mode and "TAKEOVER needs no majority of the primaries"
      or "FORCE does not wait for its primary, and TAKEOVER needs no majority")
  end)
end

---Moves the slots from `first` to `last`, with their keys.
---@param first integer
---@param last integer
---@param to Node
---@param pace integer? ns before each command; with it, the slots move key by key
function operations.reshard(first, last, to, pace)
  in_progress("reshard", function()
    local cluster = object.new(registry.Cluster) -- a temporary object for calling reshard; the scenario has none if redis-cli formed the cluster
    registry.members[cluster] = { nodes = { to }, names = {} }
    local options = { slots = first .. "-" .. last, to = to, pace = pace and duration.from_ns(pace) }
    if pace then options.atomic = false end
    local result, err = cluster:reshard(options)
    registry.members[cluster] = nil
    if not result then fail("the reshard has failed: %s", err) end
  end)
end

---Moves one slot, and calls `while_open` when its keys have moved but its owner has not changed, so that requests get ASK.
---@param slot integer
---@param from Node
---@param to Node
---@param while_open fun()
function operations.move_open_slot(slot, from, to, while_open)
  in_progress("reshard", function()
    local admin, resharding = require "admin.cli", require "admin.reshard"
    local result, err = require("admin.operation").run("move_slot", {}, function(state)
      admin.load_healthy(state, { to }, "resharding")
      local source, target = resharding.primary_with(state, from:id()), resharding.primary_with(state, to:id())
      admin.try(state, state.members[target], ("CLUSTER SETSLOT %d IMPORTING %s"):format(slot, from:id()))
      admin.try(state, state.members[source], ("CLUSTER SETSLOT %d MIGRATING %s"):format(slot, to:id()))
      if from:migrate_keys(to, slot) then while_open() end -- after an error, the next line moves the keys or says why it cannot
      return resharding.execute(state, { slot, source, target }, { atomic = false })
    end)
    if not result then fail("the reshard has failed: %s", err) end
  end)
end

-- Starts a node that is configured like `old`. It tries several ports, because a process exits at once if another program has taken its
-- port.
local function start_like(old)
  for _ = 1, PORTS_TRIED do
    local node = require("admin.replace").new_node(old, old.zone, "replace")
    core.sleep(LISTEN_TIME)
    if node:status() ~= "dead" then return node end
    selection.replaced[node] = true
  end
  return fail("no new node has started on %d ports; use --port 0", PORTS_TRIED)
end

-- Makes the cluster forget the node `old_id`, and adds `new` as a replica of `primary`. The cluster is taken to be the running nodes that
-- `primary` knows, because the scenario has no list of nodes that were added with redis-cli.
local function exchange(old_id, new, primary)
  local executor, cluster = require "admin.executor", object.new(registry.Cluster)
  local steps = { { "add", new }, { "follow", new, other = primary } }
  local nodes = selection.nodes(function(node) return selection.is_running(node) and (node == primary or primary:sees(node)) end)
  registry.members[cluster] = { nodes = nodes, names = {} }
  local result, err = executor.run(cluster, "replace", {}, function(state)
    for _, node in ipairs(nodes) do require("admin.session").command(state, node, "CLUSTER FORGET " .. old_id) end
    return executor.execute(state, function() return { table.unpack(steps, #state.done + 1) } end)
  end)
  registry.members[cluster] = nil
  if not result then fail("the replacement has failed: %s", err) end
end

---Replaces a dead node without slots by a new replica of `primary`. Unlike c:replace, it does not wait for the dead node to answer.
---@param old Node
---@param old_id string
---@param primary Node
function operations.replace(old, old_id, primary)
  in_progress("replacement", function()
    local new, cluster, membership = start_like(old), registry.first_cluster, require "admin.membership"
    if cluster and tables.index_of(cluster.nodes, old) then
      membership.set_listed(cluster, new, true)
      membership.set_listed(cluster, old, false)
    end
    selection.replaced[old] = true
    exchange(old_id, new, primary)
  end)
end

return operations
