-- Compares lua/api/slotscope.d.lua with the implementation, in both directions. test_script_api.c provides
-- `definitions` (the text of that file), `api_require` and `parameter_names`.
local check, registry, tables = api_require "base.check", api_require "hosts.registry", api_require "base.tables"
local core = api_require "core"

-- The definitions: functions with their parameters, and classes with their fields.
local functions, classes, class = {}, {}, nil
for line in definitions:gmatch "[^\n]+" do
  local name, parents = line:match "^%-%-%-@class (%w+):?(.*)"
  if name then
    class = {}
    classes[name] = { fields = class, parents = parents }
  end
  local field, optional = line:match "^%-%-%-@field ([%w_]+)(%??) "
  if field then class[field] = optional == "?" and "optional" or "required" end
  local path, parameters = line:match "^function ([%w_.:]+)%((.*)%) end$"
  if path then functions[path] = parameters end
  local global = line:match "^([%w_]+) = "
  if global then functions[global] = false end
end

local function fields_of(name)
  local all = {}
  for parent in classes[name].parents:gmatch "%w+" do
    for field, kind in pairs(fields_of(parent)) do all[field] = kind end
  end
  for field, kind in pairs(classes[name].fields) do all[field] = kind end
  return all
end

-- The names of `set` that `other` lacks.
local function missing(set, other)
  return table.concat(tables.filter(tables.names_of(set), function(name) return other[name] == nil end), ", ")
end

local function expect_same(what, defined, real)
  expect(missing(real, defined) == "", "%s: not in slotscope.d.lua: %s", what, missing(real, defined))
  expect(missing(defined, real) == "", "%s: not implemented: %s", what, missing(defined, real))
end

local c = cluster { primaries = 3, replicas = 1, zones = 3, formed = true }
local shop = c:client { rate = 10 }

-- Functions and methods, with the names of their parameters.
local real = {}
local LUA = { assert = 1, error = 1, getmetatable = 1, ipairs = 1, math = 1, pairs = 1, pcall = 1, select = 1, setmetatable = 1, string = 1,
  table = 1, tonumber = 1, tostring = 1, type = 1, utf8 = 1 }
for name, value in pairs(api_require "init") do
  if not LUA[name] then real[name] = value end
end
-- init.lua has placeholders for the functions of modules that it loads on first use.
for _, module in ipairs { "lesson", "nemesis" } do
  for name, fn in pairs(api_require(module)) do real[name] = real[name] and fn end
end
for _, method in pairs(registry.Cluster.methods) do assert(not pcall(method)) end -- a method without its cluster only raises an error
for name, fn in pairs(picture) do real["picture." .. name] = fn end
for name in pairs(lab) do real["lab." .. name] = api_require("lab.goals")[name] end
local handles = { Node = c.n1, Cluster = c, Client = shop, Connection = c.n1:connect(), Fault = link(c.n1, c.n2, {}),
  Guarantees = c:guarantees(),
  Operation = c:check { background = true }, Question = predict { "?", choices = { "a", "b" }, answer = 1 } }
for name, handle in pairs(handles) do
  for method, fn in pairs(core.meta(handle).methods) do real[name .. ":" .. method] = fn end
end
for name, fn in pairs(core.meta(now())) do
  if not name:find "^__" then real["Duration:" .. name] = fn end
end
real["Task:stop"] = every("1h", function() end).stop
expect_same("functions", functions, real)

-- Some take `...` only to reject or forward further arguments.
local function named(parameters) return (parameters:gsub("^self,? ?", ""):gsub(",? ?%.%.%.$", "")) end
for name, parameters in pairs(functions) do
  local actual = parameters and real[name] and parameter_names(real[name])
  if actual and actual ~= "..." then expect(named(actual) == named(parameters), "%s(%s) is defined with (%s)", name, actual, parameters) end
end

-- Options: the names that a call passes to check.options() or check.types(), at which it is interrupted.
local function accepted(call, skipped)
  local originals, names = { options = check.options, types = check.types }, nil
  for name, original in pairs(originals) do
    check[name] = function(given, allowed, ...)
      skipped = skipped - 1
      if skipped >= 0 then return original(given, allowed, ...) end
      names = allowed
      error "interrupted"
    end
  end
  pcall(call)
  check.options, check.types = originals.options, originals.types
  return names or {}
end

local function with(fn, ...)
  local arguments = table.pack(...)
  arguments[arguments.n + 1] = {}
  return function() fn(table.unpack(arguments, 1, arguments.n + 1)) end
end

-- `unlisted` options are read outside these checks; `skip` counts earlier checks of the same call.
local directives = { node_timeout = true, port = true }
local options = {
  AddNodeOptions = { with(c.add_node, c, c.n1) }, BarsPictureOptions = { with(picture.bars) }, BoxesPictureOptions = { with(picture.boxes) },
  ClientOptions = { with(client) }, ClockOptions = { with(c.n1.set_clock, c.n1) },
  ClusterOptions = { with(cluster), function() cluster { like = "" } end, unlisted = directives },
  ConnectOptions = { with(c.n1.connect, c.n1) }, TerminalOptions = { with(terminal, "help") },
  CreateOptions = { with(c.create, c) }, CredentialOptions = { with(c.n1.migrate, c.n1, c.n2, "key") },
  DesiredOptions = { with(c.reconcile, c), skip = 1 }, ExerciseOptions = { with(exercise) }, FailoverOptions = { with(c.n1.failover, c.n1) },
  DelayMessageOptions = { with(delay_message) }, DropMessageOptions = { with(drop_message) }, ReplayOptions = { with(replay) },
  DropReplyOptions = { with(drop_reply) }, ExplainOptions = { with(c.explain, c) },
  FirewallOptions = { with(firewall, c.n1) }, FixOptions = { with(c.fix, c) }, HotOptions = { with(c.client, c), skip = 2 },
  KeyPictureOptions = { with(picture.key) }, KillOptions = { with(c.n1.kill, c.n1) },
  LinkOptions = { with(link, c.n1, c.n2), unlisted = { one_way = true } }, MachineOptions = { with(c.n1.machine, c.n1) },
  MeasuresOptions = { with(c.measures, c) }, MixOptions = { with(c.client, c), skip = 1 }, MoveOptions = { with(c.move_slot, c, 0, c.n2) },
  NemesisOptions = { with(nemesis) }, NetworkOptions = { with(zone_link, "zone 1", "zone 2") }, NodeOptions = { with(node), unlisted = directives },
  OperationOptions = { with(c.check, c) }, PacedOptions = { with(c.drain, c, c.n1) }, PredictOptions = { with(predict) },
  ProfileOptions = { with(profile) }, PublishOptions = { with(publish, c) }, RebalanceOptions = { with(c.rebalance, c) },
  ReceiptsPictureOptions = { with(picture.receipts) }, ReshardOptions = { with(c.reshard, c) }, ResizeOptions = { with(c.resize, c, c.n1) },
  RestartAllOptions = { with(c.restart_all, c) }, RestartOptions = { with(c.n1.restart, c.n1) }, RollingRestartOptions = { with(c.rolling_restart, c) },
  KnobOptions = { with(knob) }, ChallengeOptions = { with(challenge) },
  ScaleOptions = { with(c.scale, c) }, WorkloadOptions = { with(c.client, c) },
}
for name in pairs(classes) do
  if name:find "Options$" and name ~= "ServerOptions" then -- that one is only a base class
    local calls, names = assert(options[name], name .. " has no call in this test"), {}
    for option in pairs(calls.unlisted or {}) do names[option] = true end
    for _, call in ipairs(calls) do
      for option in pairs(accepted(call, calls.skip or 0)) do names[option] = true end
    end
    expect_same(name, fields_of(name), names)
  end
end

-- Results: every field is defined, and every required field is present.
local function expect_result(name, result)
  local fields, required, present = fields_of(name), {}, {}
  for field, kind in pairs(fields) do required[field] = kind == "required" or nil end
  for field in pairs(result) do present[field] = true end
  expect(missing(present, fields) == "", "%s: not in slotscope.d.lua: %s", name, missing(present, fields))
  expect(missing(required, present) == "", "%s: not implemented: %s", name, missing(required, present))
end

wait "1s"
expect_same("Node", fields_of "Node", registry.fields[c.n1])
for field in pairs(fields_of "Client") do expect(pcall(function() return shop[field] end), "a client has %s", field) end
for field in pairs(fields_of "Operation") do expect(pcall(function() return handles.Operation[field] end), "an operation has %s", field) end
local measures = c:measures()
for name, result in pairs { Belief = c.n1:sees(c.n4), Reasons = c.n1:reasons(), Machine = c.n1:machine(), Cost = c:cost(), Ledger = c:ledger(), ClusterMeasures = measures,
  Measures = measures.clients[1] } do
  expect_result(name, result)
end
shop:stop()
expect_result("InfoResult", c:info())
expect_result("Forecast", c:move_slot(0, c.n2, { plan = true }))
expect_result("MoveResult", c:move_slot(0, c.n2))
expect_result("RebalanceResult", c:rebalance())
expect_result("FixResult", c:fix())
expect_result("ScaleResult", c:scale { primaries = 3 })
expect_result("SpreadResult", c:spread_zones())
expect_result("RestartResult", c:resize(c.n4, { cores = 2 }))
expect_result("DrainResult", c:drain(c.n1))
c:reconcile(function(view) expect_result("ReconcileView", view) end)
for _, primary in ipairs(c:primaries()) do primary:kill() end
wait "30s"
-- Every declared metric occurs in some row. Only a real client has `program`.
local metrics = { program = true }
measures = c:measures()
for _, rows in ipairs { measures.clients, measures.nodes, measures.slots } do
  for _, row in ipairs(rows) do
    for field in pairs(row) do metrics[field] = true end
  end
end
expect_same("Measures", fields_of "Measures", metrics)
local diagnosis = c:explain()
for name, result in pairs { Diagnosis = diagnosis, Cause = diagnosis.causes[1], RecordedReason = diagnosis.reasons[1],
  Quorum = diagnosis.quorum, Repair = diagnosis.repairs[1],
  RepairStep = diagnosis.repairs[1].steps[1] } do
  expect_result(name, result)
end
