-- Loads the scenario API and builds the globals of a scenario. lua/host/api.c runs this module first.
local errors, stdlib = require "base.errors", require "base.stdlib"
local suggestions, tables = require "base.suggestions", require "base.tables"
local core = require "core"
local fail, shown = errors.fail, errors.shown

local scenario = core.scenario_globals -- Lua's own globals, as lua/host/sandbox.c has restricted them
local private = core.api_globals -- the globals of these modules, with their own copy of each library
for _, env in ipairs { scenario, private } do
  env.pairs = stdlib.pairs
  for _, name in ipairs { "insert", "move", "remove", "sort" } do env.table[name] = stdlib[name] end
end

-- The modules that are always loaded. Each entry is a module's name, followed by those of its functions that become globals of the scenario.
local MODULES = {
  { "base.duration", "duration", "now" },
  { "base.scheduler", "wait", "wait_until", "spawn", "at", "every" },
  { "narration", "title", "step", "say", "print", "predict", "expect", "report", "pace" },
  { "rounding", "about" },
  { "invariants", "invariant" }, { "events", "on" },
  { "settings", "setting", "reseed" }, { "keyslot", "slot_of", "hash_of" },
  { "faults", "cut", "one_way", "isolate", "firewall", "publish", "link", "zone_link", "heal", "fault", "bus_bytes" },
  { "message_faults", "drop_message", "delay_message" },
  { "hosts.nodes", "node", "find", "profile" }, { "hosts.twin", "cluster" }, { "hosts.clients", "client" },
  { "hosts.addresses" }, { "hosts.commands" }, { "hosts.connections" }, { "hosts.machines" }, { "hosts.processes" }, { "hosts.state" },
  { "measures" }, { "explain" },
}
-- Modules that are loaded on demand, because most runs need few of them. Each entry is a module's name, followed by the globals whose first call loads it.
local DEFERRED_GLOBALS = { { "lesson", "beat", "backstage", "branch", "figure", "takeaway" }, { "nemesis", "nemesis" }, { "lab.goals", "goal" },
  { "real_clients", "real_clients", "drop_reply", "ask", "allow_commands", "command_counts" }, { "terminal.session", "terminal" },
  { "turns", "knob", "challenge" }, { "exercises", "exercise" }, { "replay", "replay" } }
local LAB_FUNCTIONS = { "assume", "continue", "evidence", "failed", "miss", "progress", "solve", "value", "waiting" }
local DEFERRED_METHODS = { -- methods of a cluster whose modules are loaded on the first call
  { modules = { "admin.membership" }, "add_node", "check", "create", "del_node", "info", "operation" },
  { modules = { "admin.fix", "admin.reconcile", "admin.replace", "admin.reshard", "admin.restart", "admin.scale",
      "admin.zones" }, -- these modules are loaded together, because they use each other's kinds of step
    "drain", "fix", "move_slot", "rebalance", "reconcile", "replace", "reshard", "resize", "rolling_restart", "scale",
    "spread_zones" },
  { modules = { "guarantees.check" }, "guarantees" },
}

local UNAVAILABLE = {
  os = "scenarios cannot access the operating system; now() returns the virtual time",
  io = "scenarios cannot access files; use say or report for output",
  require = "a scenario is a single file", dofile = "a scenario is a single file", loadfile = "a scenario is a single file",
  load = "scenarios cannot load code", loadstring = "scenarios cannot load code",
  coroutine = "use spawn to start a task, and wait to suspend it",
  debug = "use print to show values", collectgarbage = "garbage collection is automatic", xpcall = "use pcall",
  next = "use pairs, which visits keys in order", rawget = "use t[key]", rawset = "use t[key] = value",
  rawequal = "use ==", rawlen = "use #", package = "a scenario is a single file", arg = "setting(\"name\", default) reads --set",
  sleep = "use wait(\"5s\")", self = "define a method with a colon, as in function t:f()",
  null = "use nil", NULL = "use nil", None = "use nil", True = "use true", False = "use false",
  range = "write a numeric loop as for i = 1, 3 do", len = "use #",
}
local REMOVED = { ["math.randomseed"] = "set the seed with --seed", ["string.dump"] = "scenarios cannot load code" }

-- The API's globals are kept apart from the scenario's own globals, which may replace them.
---@type table<string, any>
local builtins = { picture = require "picture" } -- the built-in names; lua/host later adds `seed` to this table
for name, value in next, scenario do builtins[name], scenario[name] = value, nil end
for _, entry in ipairs(MODULES) do
  local module = require(entry[1])
  for i = 2, #entry do builtins[entry[i]] = module[entry[i]] end
end
for _, entry in ipairs(DEFERRED_GLOBALS) do
  for i = 2, #entry do builtins[entry[i]] = function(...) return require(entry[1])[entry[i]](...) end end
end
builtins.lab = {}
for _, name in ipairs(LAB_FUNCTIONS) do builtins.lab[name] = function(...) return require("lab.goals")[name](...) end end
local cluster_methods = require("hosts.registry").Cluster.methods
for _, entry in ipairs(DEFERRED_METHODS) do
  for _, name in ipairs(entry) do
    cluster_methods[name] = function(...)
      for _, module in ipairs(entry.modules) do require(module) end -- they replace this function, unless the method is an operation
      local method = require("admin.operation").methods[name] or cluster_methods[name]
      return select(1, method(...)) -- not a tail call, so that an operation can see how the script has called this function
    end
  end
end
for _, name in ipairs { "repair", "fault" } do core.after(name, function() require("drill")[name]() end) end

for _, name in ipairs { "string", "table", "math", "utf8", "picture", "lab" } do
  local call = name == "lab" and function(_, spec) return require("lab.goals").lab(spec) end or nil
  setmetatable(builtins[name], { __metatable = false, __call = call, __index = function(library, key)
    local why = REMOVED[name .. "." .. tostring(key)]
    if why then fail("%s.%s is not available: %s", name, key, why) end
    fail("%s has no %s%s", name, shown(key), errors.hint(key, tables.names_of(library)))
  end })
end

setmetatable(builtins, { __index = function(_, key)
  if UNAVAILABLE[key] then fail("\"%s\" is not available: %s", key, UNAVAILABLE[key]) end
  local names, locals = tables.names_of(builtins), {}
  for list in core.source():gmatch "local%s+([%w_, ]+)" do
    for name in list:gmatch "[%w_]+" do
      if name ~= key and name ~= "function" and #name > 3 then locals[#locals + 1] = name end
    end
  end
  local near = type(key) == "string" and core.nearest(key, locals)
  if near then fail("undefined variable %s; did you mean %s?", shown(key), shown(near)) end
  for name in next, scenario do names[#names + 1] = name end
  tables.sort(names)
  fail("undefined variable %s%s", shown(key), suggestions.hint("global", key, names))
end })

-- These two assignments look like settings, so the scenario would silently test another run.
local NOT_SETTINGS = { seed = "set the seed with --seed", profile = "select a profile with --profile or cluster { profile = ... }" }
setmetatable(scenario, { __metatable = false, __index = builtins, __newindex = function(_, key, value)
  if NOT_SETTINGS[key] and type(value) ~= "function" then fail("assigning to %s has no effect; %s, or write local %s", key, NOT_SETTINGS[key], key) end
  rawset(scenario, key, value)
end })

return builtins
