-- Decides whether the cluster has healed, for SLOTSCOPE WAIT HEALED and for the pauses of --chaos.
local core = require "core"
local registry, tables = require "hosts.registry", require "base.tables"
local selection = require "control.selection"
local format, host_of = string.format, registry.node_hosts

local health = {}
health.operations = {} -- the names of the failovers, reshards and replacements that are in progress
health.terminating = {} -- node -> true from SIGTERM until its process has ended

local function transient_problem()
  if health.operations[1] then return format("a %s is in progress", health.operations[1]) end
  for _, node in ipairs(selection.nodes()) do
    if not selection.is_running(node) then health.terminating[node] = nil end
    if health.terminating[node] then return format("%s is shutting down", node.name) end
  end
  return core.has_partition() and "a partition is in effect; SLOTSCOPE HEAL ends it" or nil
end

local function vacancy(slots)
  local down = selection.nodes(function(node) return not selection.is_running(node) end)
  return format("%d slots have no running primary%s", slots,
    #down > 0 and " (not running: " .. table.concat(tables.map(down, tostring), ", ") .. ")" or "")
end

local function cluster_problem()
  local owners = tables.filter(selection.nodes(selection.is_running), function(node) return node:slots() > 0 end)
  if #owners == 0 then return "no running node owns a slot" end
  local unserved, vacant, host, refusal = core.unserved()
  if vacant > 0 then return vacancy(vacant) end
  local disagreement = core.disagreement(core.hosts_of(owners, host_of))
  if disagreement or unserved == 0 then return disagreement end
  return format("%d slots are not served%s", unserved, host and format(": %s %s", registry.by_host[host].name, refusal) or "")
end

local function node_problem(node)
  if not selection.is_running(node) then
    return not selection.in_cluster(node) and format("%s is %s", node.name, node:status()) or nil
  end
  if core.ready(host_of[node]) then return nil end
  return format(node:role() == "replica" and "%s is not in sync with its primary" or "%s does not serve yet", node.name)
end

---Returns the first reason why the cluster has not healed, or nil. A node that is down is no reason once a replica has
---taken over its slots.
---@return string?
function health.problem()
  local problem = transient_problem() or #selection.nodes(selection.in_cluster) > 0 and cluster_problem() or nil
  for _, node in ipairs(selection.nodes()) do problem = problem or node_problem(node) end
  return problem
end

---@return boolean
function health.is_moving_slots() return tables.index_of(health.operations, "reshard") ~= nil end

---The largest node timeout in ns; nil without cluster mode.
---@return integer?
function health.node_timeout()
  local longest
  for _, node in ipairs(selection.nodes(selection.in_cluster)) do
    longest = math.max(longest or 0, core.node_timeout(host_of[node]))
  end
  return longest
end

return health
