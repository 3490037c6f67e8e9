-- This module runs one drill: with the setting `fault`, it injects that fault at the end of the scenario and reports the damage
-- (docs/howto/twin.md). sim/analysis/drill/drill.c parses the reported causes, such as "alone n6 n36".
local core = require "core"
local duration, errors, resp = require "base.duration", require "base.errors", require "base.resp"
local scheduler, tables = require "base.scheduler", require "base.tables"
local credentials, registry = require "hosts.credentials", require "hosts.registry"
local keyslot, narration = require "keyslot", require "narration"
local fail, shown, format = errors.fail, errors.shown, string.format

local drill = {}
local POLL_INTERVAL, OUTAGE_MAX = duration.SECOND // 5, 60 * duration.SECOND -- OUTAGE_MAX: a drill gives up on an outage after this time
local DURATION_MAX = 3600 * duration.SECOND
local CAUSES_SIZE_MAX = 1800 -- bytes of all reported causes together, so that they fit into one trace record
local SLOT_COUNT = 16384
local KEY_SEARCH_MAX = 16 * SLOT_COUNT -- how many keys ("load:1", "load:2", ...) are tried to find one for a shard; enough to reach every slot

local function is_running(node) return node:status() == "running" end

-- Stops the nodes with SHUTDOWN, so that they save their data.
local function stop_all(nodes)
  for _, node in ipairs(nodes) do
    local is_protected = credentials.of(node, "admin") ~= nil
    if node:status() == "running" then scheduler.spawn(function() core.call(resp.TIMEOUT, "SHUTDOWN", registry.node_hosts[node], nil, false, is_protected) end) end
  end
  scheduler.wait_until(function() return not tables.find(nodes, is_running) end, "60s")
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

local function host_name(host) return registry.by_host[host].name end

-- Returns the cause that a drill reports for a failed primary that no replica can replace: "alone ..." if it had none, or the zone, machine or shard if they crashed too.
local function place_without_replica(state, reason)
  for i = 2, #reason do
    if state.is_victim[registry.by_host[reason[i]]] then return (state.fault:match "^zone " or state.fault:match "^machine " or "shard ") .. host_name(reason[1]) end
  end
  return "alone " .. host_name(reason[1]) .. (reason[2] and " " .. host_name(reason[#reason]) or "")
end

-- Returns the first sentence of a diagnosed cause. Runs are grouped by this text, and the second sentence can contain a time that differs between them.
local function first_sentence(reason) return (reason.text:gsub("%.%s.*", ""):gsub("%.$", "")) end

-- Returns the cause that a drill reports for a replica that cannot take over. The earliest one is kept, because any such replica is later diagnosed as stale too.
local function stuck_replica(state, reason)
  local replica = reason[1]
  state.stuck[replica] = state.stuck[replica] or format("stuck %s %s %s", host_name(reason[2]), host_name(replica), first_sentence(reason))
  return state.stuck[replica]
end

-- A drill reports all lost elections with the same text, because the replica that loses depends on the seed.
local function lost_election() return "election" end

-- Maps each cause that the diagnosis finds (docs/reference/causes.md) to the function that words it for the drill. After one with `explains_all`, no more are reported.
local places = {
  ["stale-addresses"] = { function() return "addresses" end, explains_all = true },
  ["too-few-voters"] = { function(state) return "majority " .. state.fault end, explains_all = true },
  ["no-replica"] = { place_without_replica },
  ["import-blocked"] = { function(_, reason) return format("open %d %s %s", reason.slot, host_name(reason[2]), host_name(reason[1])) end },
  ["no-failover"] = { stuck_replica },
  ["never-synced"] = { stuck_replica },
  ["stale-replica"] = { stuck_replica },
  ["votes-unreachable"] = { stuck_replica },
  ["split-vote"] = { lost_election },
  ["election-retry"] = { lost_election },
}

local function explain_outage(state, add)
  local reasons, is_explained = core.reasons(state.hosts), false
  for _, reason in ipairs(reasons) do
    local place = places[reason.id]
    if place then
      add(place[1](state, reason))
      if place.explains_all then return end
      is_explained = true
    end
  end
  if not is_explained and reasons[1] then add("other " .. first_sentence(reasons[1])) end
end

-- Whether each primary whose slots have no owner also has no replica, so that waiting is pointless.
local function is_hopeless(state)
  local has_none = {}
  for _, reason in ipairs(core.reasons(state.hosts)) do
    if reason.id == "no-replica" then has_none[reason[1]] = true end
  end
  return not tables.find((core.losses(state.hosts)), function(gap) return gap.slots > 0 and not has_none[gap.host] end)
end

-- Whether a node rejects requests because of an interrupted import, which only an operator can end.
local function is_import_blocked(state)
  return tables.find(core.reasons(state.hosts), function(reason) return reason.id == "import-blocked" end) ~= nil
end

-- Causes for which requests fail although every slot has an owner that reports cluster_state:ok.
local refusals = { ["min-replicas"] = true, ["memory-full"] = true, ["disk-full"] = true, ["wrong-address"] = true,
  ["client-port-closed"] = true }

---@param hosts integer[]?
---@return table[] causes
function drill.find_refusals(hosts)
  return tables.filter(core.reasons(hosts), function(reason) return refusals[reason.id] and reason[1] end)
end

-- Waits until no request is refused, for at most `limit`. Returns the time waited, and the refusals that remain.
local function await_acceptance(state, limit)
  local start, found = core.now(), drill.find_refusals(state.hosts)
  while found[1] and core.now() - start < limit do
    core.sleep(duration.SECOND)
    found = drill.find_refusals(state.hosts)
  end
  return core.now() - start, found
end

local stops_all = { power = true, restart = true, addresses = true } -- faults after which only the disks have the data

local function find_causes(state)
  local gaps, holes = core.losses(state.hosts)
  local causes, seen, size, sum = {}, {}, 0, { slots = 0, refused = 0, keys = 0 }
  local function add(cause)
    if seen[cause] or #causes > 0 and size + #cause > CAUSES_SIZE_MAX then return end
    causes[#causes + 1], seen[cause], size = cause, true, size + #cause + 2
  end
  if state.was_down then add "down" end
  for _, reason in ipairs(state.refusals) do add(format("refuses %s %s", host_name(reason[1]), first_sentence(reason))) end
  for _, gap in ipairs(gaps) do sum.slots, sum.refused, sum.keys = sum.slots + gap.slots, sum.refused + gap.refused, sum.keys + gap.keys end
  if #gaps > 0 then explain_outage(state, add) end
  for _, hole in ipairs(holes) do
    sum.keys = sum.keys + hole.keys
    if hole.target then add(format("open %d %s %s", hole.slot, host_name(hole.host), host_name(hole.target)))
    else add(stops_all[state.fault] and "unsaved" or "keys " .. host_name(hole.host)) end
  end
  if state.err then add("operator " .. state.err) end
  return causes, sum
end

-- Returns two counts of lost writes. The second is of those acknowledged just before a crash, which asynchronous replication can always lose (§10.5, window 1).
local function count_writes(cluster, causes)
  local lost, last = 0, 0
  for _, write in ipairs(cluster:ledger().writes) do
    if write.window == 1 then last = last + 1
    elseif cluster:owner(keyslot.slot_of(write.key)) then
      lost = lost + 1
      if lost == 1 and not (write.window == 8 and causes[1]) then causes[#causes + 1] = "writes " .. write.why end
    end
  end
  return lost, last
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

-- Starts a workload that writes each of its keys once per second. Returns its client and the number of keys.
local function load_of(cluster)
  local voters = tables.filter(cluster.nodes, function(node) return node:slots() > 0 end)
  local name = registry.unique_name "load"
  local rate = math.max(20, math.min(#voters, 200))
  return cluster:client { name = name, rate = rate, keys = format("%s:{1..%d}", name, rate), in_order = true }, rate
end

-- Makes sure that every outage is noticed: adds a client for each shard that loses a node (`victims`), but has no key of the drill's workload `load`.
local function cover_victims(cluster, load, key_count, victims)
  local clients, uncovered, count = { load }, {}, 0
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
      if number > key_count then clients[#clients + 1] = cluster:client { name = registry.unique_name "load", rate = 1, keys = key } end
    end
  end
  return clients
end

-- Injects the fault by calling `begin`, and waits until all slots are served again and the nodes agree (if they agreed before the fault).
-- Returns the duration of the longest outage, and whether the cluster has recovered.
local function watch(state, begin)
  local start, gap_began, longest, over, checked = core.now(), nil, 0, false, 0
  local missed, refused = 0, 0 -- how many slots were unserved at the previous poll, and when is_import_blocked was last called
  scheduler.spawn(function()
    local ok, err = begin()
    if ok == nil and err then state.err = err end
    over = true
  end)
  while true do
    core.sleep(POLL_INTERVAL)
    local now, missing, vacant, settled = core.now(), core.missing(state.hosts)
    if missing > 0 then
      gap_began = gap_began or now - POLL_INTERVAL
      longest = math.max(longest, now - gap_began)
    else
      gap_began = nil
      if over and settled and (not state.agreed or core.converged(state.hosts)) then return longest, true end
    end
    local hopeless = false
    if state.has_victims and settled and vacant > 0 and vacant ~= checked then hopeless, checked = is_hopeless(state), vacant end
    if state.has_victims and settled and vacant == 0 and missing > 0 and missing == missed and missing ~= refused then
      hopeless, refused = is_import_blocked(state), missing
    end
    missed = missing
    if gap_began and (hopeless or now - gap_began >= OUTAGE_MAX) then return longest, false end
    if over and not gap_began and now - start >= OUTAGE_MAX then return longest, true end
    if now - start >= DURATION_MAX then state.err = state.err or "the operation took more than an hour" return longest, false end
  end
end

local function report_result(what, longest, is_back, causes, sum, lost, last)
  narration.report("without service", duration.from_ns(longest))
  narration.report("back", is_back and "yes" or "no")
  narration.report("slots lost", sum.slots)
  narration.report("slots refused", sum.refused)
  narration.report("keys lost", sum.keys)
  narration.report("writes lost", lost)
  narration.report("last writes lost", last)
  if #causes > 0 then narration.report("causes", table.concat(causes, "; ")) end
  if sum.slots > 0 then narration.say("%d slots have no owner.", sum.slots) end
  narration.expect(is_back and #causes == 0, "the cluster survives when %s", what)
end

function drill.fault()
  local fault, cluster = core.setting "fault", registry.first_cluster
  if not cluster then fail("--set fault=%s: the scenario does not create a cluster", fault) end
  if fault and require("drills.during").accepts(fault) then return require("drills.during").finish(fault) end
  local hosts, has_others = core.drilled()
  local nodes = tables.map(hosts, function(host) return registry.by_host[host] end)
  local running = tables.filter(nodes, is_running)
  if fault then read_fault(nodes, fault, running) end -- rejects an invalid fault before any time is simulated
  local load, key_count = load_of(cluster)
  core.warm_up()
  fault = core.setting "fault" -- read a second time: `slotscope drill` simulates up to here only once, and then sets each fault to test
  local state = { fault = fault, hosts = has_others and hosts or nil, is_victim = {}, stuck = {}, refusals = {} }
  local victims, what, begin = read_fault(nodes, fault, running)
  local clients = cover_victims(cluster, load, key_count, victims)
  state.has_victims = #victims > 0
  for _, node in ipairs(victims) do state.is_victim[node] = true end
  state.was_down = core.served(state.hosts) < SLOT_COUNT
  state.agreed = core.converged(state.hosts)
  narration.step("%s", (what:gsub("^%l", string.upper)))
  local longest, is_back = watch(state, function() return begin(cluster, running) end)
  if is_back then
    local waited
    waited, state.refusals = await_acceptance(state, OUTAGE_MAX - longest)
    longest, is_back = longest + waited, not state.refusals[1]
  end
  for _, client in ipairs(clients) do client:stop() end
  scheduler.wait "1s"
  local causes, sum = find_causes(state)
  local lost, last = count_writes(cluster, causes)
  report_result(what, longest, is_back, causes, sum, lost, last)
end

return drill
