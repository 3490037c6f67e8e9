-- A drill: when a run has the setting `fault`, that fault is played at the end of its script, and what it has cost is told (docs/drill.md).
--
-- The causes are words for whoever sums up many runs (sim/sweep/drill.h): "alone n6 n36".
;(function() -- names of its own: Lua allows 200 in the whole prelude
local LOOK, LIMIT = S // 5, 60 * S -- how often the slots are looked at, and how long they may be without service
local LONGEST = 3600 * S
local CAUSES = 12 -- that one run names

-- The fault ----------------------------------------------------------------------------------------------------------------------

-- All processes end as an administrator ends them: they save first.
local function stop_all(nodes)
  for _, node in ipairs(nodes) do
    local is_protected = credentials.of(node, "admin") ~= nil
    if node:status() == "running" then spawn(function() core.call(ANSWER, "SHUTDOWN", host_numbers[node], nil, false, is_protected) end) end
  end
  wait_until(function()
    for _, node in ipairs(nodes) do
      if node:status() == "running" then return false end
    end
    return true
  end, "60s")
end

local function start_all(nodes)
  for _, node in ipairs(nodes) do node:restart() end
end

local whole_cluster = { -- by the word of the setting: what it is called, and what happens
  restart = { "all nodes restart at once", function(_, running)
    stop_all(running)
    start_all(running)
  end },
  rolling = { "the nodes restart one after the other", function(cluster) return cluster:rolling_restart() end },
  addresses = { "all nodes restart with new addresses", function(cluster, running)
    stop_all(running)
    cluster:restart_all { new_addresses = true }
  end },
  power = { "all machines lose power for a second", function(_, running)
    for _, node in ipairs(running) do node:power_off() end
    wait "1s"
    start_all(running)
  end },
}

local function words_of(nodes)
  local names = {}
  for i, node in ipairs(nodes) do names[i] = node.name end
  return concat(names, " and ")
end

local function kill_all(nodes)
  for _, node in ipairs(nodes) do node:kill() end
end

-- Who dies, what that is called, and what happens.
local function read_fault(cluster, fault, running)
  if whole_cluster[fault] then return {}, whole_cluster[fault][1], whole_cluster[fault][2] end
  local victims, zone = {}, fault:match "^zone (.+)$"
  if zone then
    for _, node in ipairs(cluster:zone(zone)) do
      if node:status() == "running" then victims[#victims + 1] = node end
    end
    return victims, zone:find "^zone" and zone .. " is lost" or "zone " .. zone .. " is lost", function() kill_all(victims) end
  end
  local by_name, names = {}, names_of(whole_cluster)
  for _, node in ipairs(cluster.nodes) do by_name[node.name], names[#names + 1] = node, node.name end
  for name in fault:gmatch "%S+" do
    if not by_name[name] then fail("--set fault=%s: no node or fault is called %s%s", fault, shown(name), hint(name, names)) end
    victims[#victims + 1] = by_name[name]
  end
  if #victims == 0 then fail("--set fault wants nodes, as in fault=\"n1 n2\", a zone, as in fault=\"zone a\", or one of %s", concat(names_of(whole_cluster), ", ")) end
  return victims, words_of(victims) .. (#victims == 1 and " dies" or " die together"), function() kill_all(victims) end
end

-- The shards before it --------------------------------------------------------------------------------------------------------------

-- Whose replica it is: as it says itself, or as the others say of one that is dead.
local function primary_of(node, running)
  local own = node:primary()
  if own or node:status() == "running" then return own end
  for _, other in ipairs(running) do
    local belief = other:sees(node)
    if belief and belief.follows then return belief.follows end
  end
end

local function survey(cluster, running)
  local shards, voters = {}, {}
  for _, node in ipairs(cluster.nodes) do
    local primary = primary_of(node, running)
    if primary then
      shards[primary] = shards[primary] or {}
      local runs = node:status() == "running"
      table.insert(shards[primary], { node = node, runs = runs, ready = runs and node:replication() == "connected" })
    elseif node:slots() > 0 then
      voters[#voters + 1] = node
    end
  end
  return shards, voters
end

-- How many slots no process can own any more, because their primary dies with all its replicas.
local function count_doomed(state, victims)
  local count = 0
  for _, node in ipairs(victims) do
    local others = 0
    for _, replica in ipairs(state.shards[node] or {}) do
      if replica.runs and not state.is_victim[replica.node] then others = others + 1 end
    end
    if others == 0 then count = count + node:slots() end
  end
  return count
end

-- Why ---------------------------------------------------------------------------------------------------------------------------

local function count_left(nodes, is_victim)
  local count = 0
  for _, node in ipairs(nodes) do
    if not is_victim[node] then count = count + 1 end
  end
  return count
end

-- Why nobody owns the slots of this primary any more.
local function cause_of_gap(state, primary)
  if state.fault == "addresses" then return "addresses" end
  local ready, left, dead = 0, nil, nil
  for _, replica in ipairs(state.shards[primary] or {}) do
    if replica.ready then ready = ready + 1 else dead = replica.node end
    if replica.ready and not state.is_victim[replica.node] then left = replica.node end
  end
  if count_left(state.voters, state.is_victim) <= #state.voters // 2 then return "majority " .. state.fault end
  if ready == 0 then return "alone " .. primary.name .. (dead and " " .. dead.name or "") end
  if not left then return (state.fault:find "^zone " and "zone " or "shard ") .. primary.name end
  return format("stuck %s %s %s", primary.name, left.name, state.refusals[left] or "no majority in time")
end

-- Why an owner refuses requests although a majority is left: with a half-moved slot it waits for whoever should give it the slot (§6.10).
local function cause_of_refusal(state, owner, moves)
  if state.fault == "addresses" then return "addresses" end
  for _, move in ipairs(moves) do
    local from, to = by_host[move.host], by_host[move.target]
    if owner == to or owner == from then return format("open %d %s %s", move.slot, from, to) end
  end
  return "majority " .. state.fault
end

local function find_causes(state)
  local gaps, holes, moves = core.losses(state.hosts)
  local causes, seen, sum = {}, {}, { slots = 0, refused = 0, keys = 0 }
  local function add(cause)
    if not seen[cause] and #causes < CAUSES then causes[#causes + 1], seen[cause] = cause, true end
  end
  for _, gap in ipairs(gaps) do
    sum.slots, sum.refused, sum.keys = sum.slots + gap.slots, sum.refused + gap.refused, sum.keys + gap.keys
    if gap.slots > 0 then add(cause_of_gap(state, by_host[gap.host])) end
  end
  for _, gap in ipairs(sum.slots == 0 and gaps or {}) do add(cause_of_refusal(state, by_host[gap.host], moves)) end
  for _, hole in ipairs(holes) do
    sum.keys = sum.keys + hole.keys
    if hole.target then add(format("open %d %s %s", hole.slot, by_host[hole.host].name, by_host[hole.target].name))
    else add(state.fault == "power" and "unsaved" or "keys " .. by_host[hole.host].name) end
  end
  if state.wrong then add("operator " .. state.wrong) end
  return causes, sum
end

-- Writes that were acknowledged and are lost. Those of the last moment before a primary died are counted apart: with asynchronous
-- replication every cluster can lose them (protocol.md §10.5, window 1).
local function count_writes(cluster, causes)
  local lost, last, slots = 0, 0, {}
  for _, gap in ipairs((core.losses(scope(cluster, "drill")))) do slots[gap.host] = true end
  for _, write in ipairs(cluster:ledger().writes) do
    if write.window == 1 then last = last + 1
    elseif cluster:owner(slot_of(write.key)) then
      lost = lost + 1
      if lost == 1 and not (write.window == 8 and causes[1]) then causes[#causes + 1] = "writes " .. write.why end
    end
  end
  return lost, last
end

-- The repair ------------------------------------------------------------------------------------------------------------------

-- With the setting `repair` the cluster is mended before any fault: half-moved slots, nodes that are dead, shards in one zone.
core.after("repair", function()
  core.setting "repair"
  local cluster, zones = first_cluster, {}
  if not cluster then fail("--set repair: the scenario has no cluster at its end") end
  step "The cluster is repaired"
  cluster:fix()
  for _, node in ipairs(cluster.nodes) do
    if node:status() ~= "running" then cluster:replace(node) end
    if node.zone ~= "" then zones[node.zone] = true end
  end
  if #names_of(zones) > 1 then cluster:spread_zones() end
  wait_until(function() return cluster:converged() end, "60s")
end)

-- The run -----------------------------------------------------------------------------------------------------------------------

-- Every shard gets some writes a second.
local function load_of(cluster, voters)
  local names, name, number = {}, "load", 1
  for host = 0, machine_count - 1 do names[by_host[host].name] = true end
  while names[name] do number = number + 1; name = "load" .. number end
  local rate = math.max(20, math.min(#voters, 200))
  return cluster:client { name = name, rate = rate, keys = format("%s:{1..%d}", name, rate), in_order = true }
end

-- Lets time pass until all slots are served and the nodes agree again, if they did before. Returns the longest time in which some slot was not
-- served, and whether all are at the end.
local function watch(state, begin)
  local start, gap_began, longest, over = core.now(), nil, 0, false
  spawn(function()
    local fine, wrong = begin()
    if fine == nil and wrong then state.wrong = wrong end
    over = true
  end)
  while true do
    core.sleep(LOOK)
    local now, missing, vacant, settled = core.now(), core.missing(state.hosts)
    if missing > 0 then
      gap_began = gap_began or now - LOOK
      longest = math.max(longest, now - gap_began)
    else
      gap_began = nil
      if over and settled and (not state.agreed or core.converged(state.hosts)) then return longest, true end
    end
    local hopeless = state.doomed > 0 and vacant == state.doomed and settled
    if gap_began and (hopeless or now - gap_began >= LIMIT) then return longest, false end
    if over and not gap_began and now - start >= LIMIT then return longest, true end
    if now - start >= LONGEST then state.wrong = state.wrong or "it takes more than an hour" return longest, false end
  end
end

local function tell(state, what, longest, is_back, causes, sum, lost, last)
  report("without service", span(longest))
  report("back", is_back and "yes" or "no")
  report("slots lost", sum.slots)
  report("slots refused", sum.refused)
  report("keys lost", sum.keys)
  report("writes lost", lost)
  report("last writes lost", last)
  if #causes > 0 then report("causes", concat(causes, "; ")) end
  if sum.slots > 0 then say("%d slots have no owner any more.", sum.slots) end
  expect(is_back and #causes == 0, "the cluster survives it when %s", what)
end

core.after("fault", function()
  local fault, cluster = core.setting "fault", first_cluster
  if not cluster then fail("--set fault=%s: the scenario has no cluster at its end", fault) end
  local running = cluster:running()
  local state = { fault = fault, hosts = scope(cluster, "drill"), is_victim = {}, refusals = {} }
  local victims, what, begin = read_fault(cluster, fault, running)
  state.shards, state.voters = survey(cluster, running)
  for _, node in ipairs(victims) do state.is_victim[node] = true end
  on("election_refused", function(event) state.refusals[event.node] = tostring(event.reason) end)
  state.doomed = count_doomed(state, victims)
  local client = load_of(cluster, state.voters)
  wait "2s"
  core.served(state.hosts)
  state.agreed = core.converged(state.hosts)
  step("%s", (what:gsub("^%l", string.upper)))
  local longest, is_back = watch(state, function() return begin(cluster, running) end)
  client:stop()
  wait "1s"
  local causes, sum = find_causes(state)
  local lost, last = count_writes(cluster, causes)
  tell(state, what, longest, is_back, causes, sum, lost, last)
end)
end)()
