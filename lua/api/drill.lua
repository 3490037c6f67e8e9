-- This module plays one run of a drill: with the setting `fault`, it injects that fault at the end of the scenario, and waits until
-- sim/analysis/drill/drill_run.h can judge the run (docs/howto/twin.md).
local core = require "core"
local duration, errors = require "base.duration", require "base.errors"
local scheduler, tables = require "base.scheduler", require "base.tables"
local credentials, registry = require "hosts.credentials", require "hosts.registry"
local keyslot, narration = require "keyslot", require "narration"
local fail, shown, format = errors.fail, errors.shown, string.format

local drill = {}
local POLL_INTERVAL = duration.SECOND // 2
local SHUTDOWN_TIMEOUT = 3600 * duration.SECOND
local SLOT_COUNT = 16384
local KEY_SEARCH_MAX = 16 * SLOT_COUNT -- how many keys ("load:1", "load:2", ...) are tried to find one for a shard; enough to reach every slot

local function is_running(node) return node:status() == "running" end

-- Stops the nodes with SHUTDOWN, so that they save their data. A node that refuses is killed by the restart.
local function stop_all(nodes)
  local waiting = #nodes
  for _, node in ipairs(nodes) do
    local is_protected = credentials.of(node, "admin") ~= nil
    scheduler.spawn(function()
      core.call(SHUTDOWN_TIMEOUT, "SHUTDOWN", registry.node_hosts[node], nil, false, is_protected)
      waiting = waiting - 1
    end)
  end
  scheduler.wait_until(function() return waiting == 0 or not tables.find(nodes, is_running) end, "1h")
  core.drill_note_stop()
end

local function start_all(nodes)
  for _, node in ipairs(nodes) do node:restart() end
end

local whole_cluster = { -- faults that hit all nodes: name -> { description, function that injects it }
  restart = { "all nodes restart at once", function(_, running)
    stop_all(running)
    start_all(running)
  end },
  rolling = { "the nodes restart one at a time", function(cluster) return cluster:rolling_restart() end },
  addresses = { "all nodes restart with new addresses", function(cluster, running)
    stop_all(running)
    cluster:restart_all { new_addresses = true }
  end },
  power = { "all machines lose power for a second", function(_, running)
    for _, node in ipairs(running) do node:power_off() end
    scheduler.wait "1s"
    start_all(running)
  end },
}

local function name_list(nodes) return table.concat(tables.map(nodes, tostring), " and ") end

local function kill_all(nodes)
  for _, node in ipairs(nodes) do node:kill() end
end

-- Returns the nodes that crash, a description of the fault, and the function that injects it.
local function read_fault(nodes, fault, running)
  if whole_cluster[fault] then return {}, whole_cluster[fault][1], whole_cluster[fault][2] end
  local victims, zone, machine = {}, fault:match "^zone (.+)$", fault:match "^machine (.+)$"
  if zone or machine then
    local field, value, known = zone and "zone" or "ip", zone or machine, {}
    for i, node in ipairs(nodes) do known[i] = node[field] end
    if not tables.index_of(known, value) then
      fail("no node is %s %s%s", zone and "in zone" or "on machine", shown(value), errors.hint(value, known))
    end
    victims = tables.filter(running, function(node) return node[field] == value end)
    return victims, (zone and zone:find "^zone" and zone or fault) .. " is lost", function() kill_all(victims) end
  end
  local by_name, names = {}, tables.names_of(whole_cluster)
  for _, node in ipairs(nodes) do by_name[node.name], names[#names + 1] = node, node.name end
  for name in fault:gmatch "%S+" do
    if not by_name[name] then fail("--set fault=%s: unknown node or fault %s%s", fault, shown(name), errors.hint(name, names)) end
    victims[#victims + 1] = by_name[name]
  end
  if #victims == 0 then
    fail("--set fault expects nodes (fault=\"n1 n2\"), a zone (fault=\"zone a\"), a machine (fault=\"machine 10.0.0.1\"), or one of %s",
      table.concat(tables.names_of(whole_cluster), ", "))
  end
  return victims, name_list(victims) .. (#victims == 1 and " crashes" or " crash together"), function() kill_all(victims) end
end

-- With the setting `repair`, open slots, stopped nodes and single-zone shards are repaired before the fault.
function drill.repair()
  if not require("settings").setting("repair", false) then return end
  local cluster, zones = registry.first_cluster, {}
  if not cluster then fail("--set repair: the scenario does not create a cluster") end
  narration.step "The cluster is repaired"
  require("admin.fix").run(registry.nodes_of(cluster, "fix"), {}, true) -- loaded here, because most drills do not repair
  for _, node in ipairs(cluster.nodes) do
    if node:status() ~= "running" then cluster:replace(node) end
    if node.zone ~= "" then zones[node.zone] = true end
  end
  if #tables.names_of(zones) > 1 then cluster:spread_zones() end
  scheduler.wait_until(function() return cluster:converged() end, "60s")
end

---Starts a workload that writes each of its keys once per second.
---@param cluster Cluster
---@return Client
---@return integer key_count
function drill.start_load(cluster)
  local voters = tables.filter(cluster.nodes, function(node) return node:slots() > 0 end)
  local name = registry.unique_name "load"
  local rate = math.max(20, math.min(#voters, 200))
  return cluster:client { name = name, rate = rate, keys = format("%s:{1..%d}", name, rate), in_order = true }, rate
end

-- Makes sure that every outage is noticed: adds a client for each shard that loses a node (`victims`), but has no key of the drill's workload `load`.
local function cover_victims(cluster, load, key_count, victims)
  local uncovered, count = {}, 0
  for _, node in ipairs(victims) do
    local primary = node:primary() or node
    if not uncovered[primary] and is_running(primary) and primary:slots() > 0 then uncovered[primary], count = true, count + 1 end
  end
  for number = 1, KEY_SEARCH_MAX do
    if count == 0 then break end
    local key = format("%s:%d", load.name, number)
    local owner = cluster:owner(keyslot.slot_of(key))
    if uncovered[owner] then
      uncovered[owner], count = nil, count - 1
      if number > key_count then cluster:client { name = registry.unique_name "load", rate = 1, keys = key } end
    end
  end
end

---Waits until the result of the run is decided, and records it as an expectation.
---@param is_busy fun(): boolean whether the injection of the fault or an operation is still going on
---@param expectation string
function drill.conclude(is_busy, expectation)
  repeat core.sleep(POLL_INTERVAL) until core.drill_is_decided(is_busy())
  local harm = core.drill_conclude()
  narration.expect(not harm, "%s%s", expectation, harm and " (" .. harm .. ")" or "")
end

function drill.fault()
  local fault, cluster = core.setting "fault", registry.first_cluster
  if not cluster then fail("--set fault=%s: the scenario does not create a cluster", fault) end
  if fault and require("drills.during").accepts(fault) then return require("drills.during").finish(fault) end
  local nodes = tables.map(core.drilled(), function(host) return registry.by_host[host] end)
  local running = tables.filter(nodes, is_running)
  if fault then read_fault(nodes, fault, running) end -- rejects an invalid fault before any time is simulated
  local load, key_count = drill.start_load(cluster)
  core.warm_up()
  fault = core.setting "fault" -- read a second time: `slotscope drill` simulates up to here only once, and then sets each fault to test
  local victims, what, inject = read_fault(nodes, fault, running)
  cover_victims(cluster, load, key_count, victims)
  narration.step("%s", (what:gsub("^%l", string.upper)))
  core.drill_begin "after"
  local is_busy = true
  scheduler.spawn(function()
    local _ = inject(cluster, running) -- the verdict has the result of an operation
    is_busy = false
  end)
  drill.conclude(function() return is_busy end, "the cluster survives when " .. what)
end

return drill
