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
  local trace = core.measure(measured[cluster], hosts)
  if trace.level == 0 then fail("measures: trace level 0 does not record requests; run with --level 1") end
  return measured[cluster], trace, hosts
end

local times = { "p50", "p99", "without_service", "outage" }

---@class MeasuredTraffic
---@field replayed table<string, fun(whose: integer|"all"): any> for each measure that the trace omits, a function that computes it
---@field listed string[] those of them that `pairs` and `print` include, because the trace of `slotscope run` has them

---A sweep records less than a single run, but the measures must be equal. So a replay with a higher trace level computes `lag` and `bus_bytes`
---if the trace omits them. It starts only when the scenario reads one of them.
---@param number integer of the cluster
---@param trace table the result of core.measure
---@param hosts integer[]?
---@param from integer
---@param to integer
---@return MeasuredTraffic
local function traffic_of(number, trace, hosts, from, to)
  local replayed, rows = {}, {}
  ---@param level integer
  ---@param whose integer|"all"
  ---@return table
  local function row_at(level, whose)
    rows[level] = rows[level] or core.measured_in_replay(number, hosts, from, to, level, trace.time, trace.events, trace.commands)
    return rows[level][whose]
  end
  if trace.level < 2 then
    replayed.bus_bytes = function(whose) return row_at(2, whose).bus_bytes end
  end
  if trace.level < trace.default_level or not trace.has_lag then
    replayed.lag = function(whose) return duration.from_ns(row_at(trace.default_level, whose).lag) end
  end
  return { replayed = replayed, listed = trace.default_level == 2 and tables.names_of(replayed) or { replayed.lag and "lag" } }
end

---Converts the metrics of a cluster, node, client or slot to a table for the scenario. Reading a field that this `kind` lacks raises an error.
---@param row table
---@param kind "cluster"|"node"|"client"|"slot"
---@param traffic MeasuredTraffic? for a cluster or a node
---@return table
local function measures_of(row, kind, traffic)
  local whose = kind == "node" and row.number or "all"
  for _, name in ipairs(times) do row[name] = duration.from_ns(row[name]) end
  row.number = nil
  local lag_ns = traffic and not traffic.replayed.lag and row.lag --[[@as integer?]]
  row.lag = lag_ns and duration.from_ns(lag_ns) or nil
  if not traffic or traffic.replayed.bus_bytes then row.bus_bytes = nil end
  if kind == "slot" then row.refused, row.closed = nil, nil end
  if kind == "slot" or kind == "node" then row.outage = nil end
  if not traffic then row.discarded = nil end
  local meta = { __index = function(_, key)
    if type(key) ~= "string" then return nil end
    if traffic and traffic.replayed[key] then return traffic.replayed[key](whose) end
    tables.complete(row)
    fail("the measures of a %s have no %s%s", kind, shown(key), errors.hint(key, tables.names_of(row)))
  end }
  if traffic then
    meta[tables.COMPLETE] = function()
      for _, name in ipairs(traffic.listed) do row[name] = row[name] end
    end
  end
  return setmetatable(row, meta)
end

---@param self Cluster
---@param options MeasuresOptions?
---@return ClusterMeasures
function cluster_methods.measures(self, options)
  registry.nodes_of(self, "measures")
  local from, to = measured_time(options)
  local number, trace, hosts = measure(self, "measures")
  local traffic = traffic_of(number, trace, hosts, from, to)
  local all = core.measured(number, from, to)
  all.clients, all.nodes, all.slots = {}, {}, core.measured_each(number, from, to, "slot")
  for _, row in ipairs(core.measured_each(number, from, to, "client")) do
    row.client = registry.by_host[row.number]
    local is_own = registry.cluster_count == 1 or clients.cluster_of[row.client] == self
    if is_own and not registry.real_programs[row.number] then
      all.clients[#all.clients + 1] = measures_of(row, "client")
    end
  end
  for _, row in ipairs(core.measured_programs(number, from, to)) do
    row.client = require("real_clients").real_clients(row.program)
    all.clients[#all.clients + 1] = measures_of(row, "client")
  end
  local own = {}
  for _, each in ipairs(registry.nodes_of(self, "measures")) do own[each] = true end
  for _, row in ipairs(core.measured_each(number, from, to, "node")) do
    row.node = registry.by_host[row.number]
    if own[row.node] then all.nodes[#all.nodes + 1] = measures_of(row, "node", traffic) end
  end
  for _, row in ipairs(all.slots) do
    row.slot = row.number
    measures_of(row, "slot")
  end
  return measures_of(all, "cluster", traffic)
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
    if row.program == program then return measures_of(row, "client") end
  end
  if program == "" then return measures_of(core.measured(number, from, to), "client") end
  return measures_of(core.measured(number, from, from), "client") -- an empty interval: the program has sent nothing
end

---@param self Client
---@param options MeasuresOptions?
---@return Measures
function client_methods.measures(self, options)
  local program = registry.real_programs[registry.client_hosts[self]]
  if program then return measure_program(program, measured_time(options)) end
  clients.workload_of(self, "measures")
  local from, to = measured_time(options)
  local number = measure(clients.cluster_of[self], "measures")
  return measures_of(core.measured(number, from, to, "client", registry.client_hosts[self]), "client")
end
