-- c:measures() and client:measures(): metrics of clients, nodes and slots, for the whole run or an interval.
local core = require "core"
local check, duration = require "base.check", require "base.duration"
local errors, tables = require "base.errors", require "base.tables"
local clients, registry = require "hosts.clients", require "hosts.registry"
local fail, shown = errors.fail, errors.shown
local cluster_methods, client_methods = registry.Cluster.methods, clients.Client.methods

local function measured_time(options)
  local time = core.now()
  if options == nil then return 0, time end
  check.table(options, "measures", "c:measures { last = \"5s\" }")
  check.options(options, { from = "any", to = "any", last = "any" }, "measures")
  if options.last ~= nil then
    if options.from ~= nil or options.to ~= nil then fail("measures: last cannot be combined with from or to") end
    local last = duration.to_ns(options.last, "measures: last")
    return last < time and time - last or 0, time
  end
  local from = options.from and duration.to_ns(options.from, "measures: from") or 0
  local to = options.to and duration.to_ns(options.to, "measures: to") or time
  if from >= to then fail("measures: from (%s) must be earlier than to (%s)", duration.format(from), duration.format(to)) end
  return from, to < time and to or time
end

-- Each cluster is measured separately, by its own clients and nodes.
local measured = {} -- cluster -> the number under which core.measure() keeps its metrics
local measured_count = 0
local function measure(cluster, method)
  local hosts = registry.scope(cluster, method)
  if hosts then
    for host = 0, registry.host_count - 1 do
      if clients.cluster_of[registry.by_host[host]] == cluster then hosts[#hosts + 1] = host end
    end
  end
  if not measured[cluster] then
    measured[cluster], measured_count = measured_count, measured_count + 1
  end
  local level, lag = core.measure(measured[cluster], hosts)
  if level == 0 then fail("measures: trace level 0 does not record requests; run with --level 1") end
  return measured[cluster], { lag = lag, bus_bytes = level >= 2 }
end

local times = { "p50", "p99", "without_service", "outage" }

-- Converts the metrics of a cluster, node, client or slot to a table for the scenario. Reading a field that this `kind` lacks, or
-- that the trace level does not record, raises an error that says so.
local function measures_of(row, recorded, kind)
  for _, name in ipairs(times) do row[name] = duration.from_ns(row[name]) end
  row.number = nil
  local has_traffic = kind == "cluster" or kind == "node"
  row.lag = has_traffic and recorded.lag and duration.from_ns(row.lag) or nil
  if not has_traffic or not recorded.bus_bytes then row.bus_bytes = nil end
  if kind == "slot" then row.refused, row.closed = nil, nil end
  if kind == "slot" or kind == "node" then row.outage = nil end
  if not has_traffic then row.discarded = nil end
  return setmetatable(row, { __index = function(_, key)
    if type(key) ~= "string" then return nil end
    if has_traffic and recorded[key] == false then
      fail("the measures have no %s: trace level 1 does not record it; run with --level 2", key)
    end
    fail("the measures of a %s have no %s%s", kind, shown(key), errors.hint(key, tables.names_of(row)))
  end })
end

---@param self Cluster
---@param options MeasuresOptions?
---@return ClusterMeasures
function cluster_methods.measures(self, options)
  registry.nodes_of(self, "measures")
  local from, to = measured_time(options)
  local number, recorded = measure(self, "measures")
  local all = core.measured(number, from, to)
  all.clients, all.nodes, all.slots = {}, {}, core.measured_each(number, from, to, "slot")
  for _, row in ipairs(core.measured_each(number, from, to, "client")) do
    row.client = registry.by_host[row.number]
    local is_own = registry.cluster_count == 1 or clients.cluster_of[row.client] == self
    if is_own and not registry.real_programs[row.number] then
      all.clients[#all.clients + 1] = measures_of(row, recorded, "client")
    end
  end
  for _, row in ipairs(core.measured_programs(number, from, to)) do
    row.client = require("real_clients").real_clients(row.program)
    all.clients[#all.clients + 1] = measures_of(row, recorded, "client")
  end
  local own = {}
  for _, each in ipairs(registry.nodes_of(self, "measures")) do own[each] = true end
  for _, row in ipairs(core.measured_each(number, from, to, "node")) do
    row.node = registry.by_host[row.number]
    if own[row.node] then all.nodes[#all.nodes + 1] = measures_of(row, recorded, "node") end
  end
  for _, row in ipairs(all.slots) do
    row.slot = row.number
    measures_of(row, recorded, "slot")
  end
  return measures_of(all, recorded, "cluster")
end

-- The key under which the metrics of real clients are kept, in place of a cluster. They are measured at all nodes. The program "" means all programs.
local REAL = {}
local function measure_program(program, from, to)
  if not measured[REAL] then measured[REAL], measured_count = measured_count, measured_count + 1 end
  local number, nodes = measured[REAL], {}
  for host = 0, registry.host_count - 1 do
    if registry.is_node(registry.by_host[host]) then nodes[#nodes + 1] = host end
  end
  core.measure(number, nodes)
  for _, row in ipairs(core.measured_programs(number, from, to)) do
    if row.program == program then return measures_of(row, {}, "client") end
  end
  if program == "" then return measures_of(core.measured(number, from, to), {}, "client") end
  return measures_of(core.measured(number, from, from), {}, "client") -- an empty interval: the program has sent nothing
end

---@param self Client
---@param options MeasuresOptions?
---@return Measures
function client_methods.measures(self, options)
  local program = registry.real_programs[registry.client_hosts[self]]
  if program then return measure_program(program, measured_time(options)) end
  clients.workload_of(self, "measures")
  local from, to = measured_time(options)
  local number, recorded = measure(clients.cluster_of[self], "measures")
  return measures_of(core.measured(number, from, to, "client", registry.client_hosts[self]), recorded, "client")
end
