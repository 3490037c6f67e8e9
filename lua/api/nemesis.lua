-- nemesis {}: injects random faults, drawn from the seed, and heals each after a delay.
local core = require "core"
local check, duration, errors = require "base.check", require "base.duration", require "base.errors"
local scheduler, tables = require "base.scheduler", require "base.tables"
local processes, registry = require "hosts.processes", require "hosts.registry"
local faults = require "faults"
local fail, shown, format = errors.fail, errors.shown, string.format

local nemesis = {}
local KINDS = {} -- kind of fault -> function(state) that injects one, and returns Lua code that repeats it, Lua code that heals it, and a function that heals it

-- A number from 1 to `most`, derived from the seed but independent of math.random.
local function draw(state, most)
  state.draws = state.draws + 1
  return core.draw(state.number, state.draws, most)
end

-- Returns the hosts of the nodes that the options of this nemesis let it hit, and that satisfy `fits`.
local function hosts_of(state, fits)
  local hosts = {}
  for host = 0, registry.host_count - 1 do
    local node = registry.by_host[host]
    local is_meant = registry.is_node(node) and (not state.only or state.only[host]) and (not state.zones or state.zones[node.zone])
    if is_meant and (not fits or fits(host, node)) then hosts[#hosts + 1] = host end
  end
  return hosts
end

local function pick(state, hosts) return #hosts > 0 and hosts[draw(state, #hosts)] or nil end

-- Picks a random running node that no other fault of this nemesis currently affects.
local function pick_running(state)
  return pick(state, hosts_of(state, function(host) return not state.hit[host] and core.status(host) == "running" end))
end

-- Removes `count` random hosts from the list and returns them.
local function take(state, hosts, count)
  local taken = {}
  for i = 1, count do taken[i] = table.remove(hosts, draw(state, #hosts)) end
  tables.sort(taken)
  return taken
end

local function nodes_and_words(hosts)
  local nodes, words = {}, {}
  for i, host in ipairs(hosts) do nodes[i], words[i] = registry.by_host[host], core.word(host) end
  return nodes, #words == 1 and words[1] or "{ " .. table.concat(words, ", ") .. " }"
end

-- Starts, kills, freezes or thaws a process. A refusal is ignored, because the process may have changed in the meantime.
local function act(what, host)
  if core.process(what, host) == nil then registry.expected_status[host] = processes.status_after[what] or registry.expected_status[host] end
end

local function breaks_process(what, method, heals, heal_method)
  return function(state)
    local host = pick_running(state)
    if not host then return end
    state.hit[host] = true
    act(what, host)
    return format("%s:%s()", core.word(host), method), format("%s:%s()", core.word(host), heal_method), function()
      state.hit[host] = nil
      act(heals, host)
    end
  end
end
KINDS.kill = breaks_process("kill", "kill", "start", "restart")
KINDS.power_off = breaks_process("power_off", "power_off", "start", "restart")
KINDS.freeze = breaks_process("freeze", "freeze", "thaw", "thaw")

function KINDS.restart(state)
  local host = pick_running(state)
  if not host then return end
  act("kill", host)
  act("start", host)
  return core.word(host) .. ":restart()"
end

-- Returns a function that injects a fault of a machine, such as a full disk, which outlasts a restart of its process.
local function breaks_machine(begin, heal)
  return function(state)
    local host = pick(state, hosts_of(state, function(host) return not state.hit[host] end))
    if not host then return end
    state.hit[host] = true
    local words = begin(registry.by_host[host], state)
    return core.word(host) .. words, core.word(host) .. heal[1], function()
      state.hit[host] = nil
      return heal[2](registry.by_host[host], host)
    end
  end
end
KINDS.slow = breaks_machine(function(node, state)
  local factor = 10 * draw(state, 20)
  node:slow(factor)
  return format(":slow(%d)", factor)
end, { ":slow(1)", function(node) node:slow(1) end })
KINDS.fill_disk = breaks_machine(function(node)
  node:fill_disk()
  return ":fill_disk()"
end, { ":free_disk()", function(node, host)
  node:free_disk()
  if core.status(host) ~= "dead" then return end
  act("start", host) -- the full disk may have ended the process: redis-server exits when it cannot save nodes.conf
  return core.word(host) .. ":free_disk() " .. core.word(host) .. ":restart()"
end })
KINDS.slow_disk = breaks_machine(function(node, state)
  local factor = 200 * draw(state, 25)
  node:slow_disk(factor)
  return format(":slow_disk(%d)", factor)
end, { ":slow_disk(1)", function(node) node:slow_disk(1) end })
KINDS.set_clock = breaks_machine(function(node, state)
  local way, by = draw(state, 2) == 1 and "ahead" or "behind", draw(state, 60) .. "s"
  node:set_clock { [way] = by }
  return format(":set_clock { %s = \"%s\" }", way, by)
end, { ":set_clock()", function(node) node:set_clock() end })

local function breaks_paths(name, make, options)
  return function(state)
    local hosts = hosts_of(state)
    if #hosts < 2 then return end
    local some, words = nodes_and_words(take(state, hosts, draw(state, math.max(1, #hosts // 2))))
    local others, other_words = nodes_and_words(take(state, hosts, draw(state, #hosts)))
    local more, more_words = nil, ""
    if options then more, more_words = options(state) end
    local fault = make(some, others, more)
    return format("local net_fault = %s(%s, %s%s)", name, words, other_words, more_words), "net_fault:heal()", function() fault:heal() end
  end
end
KINDS.cut = breaks_paths("cut", function(some, others) return faults.cut(some, others) end)
KINDS.one_way = breaks_paths("one_way", function(some, others) return faults.one_way(some, others) end)
KINDS.link = breaks_paths("link", faults.link, function(state)
  local latency, loss = 10 * draw(state, 50) .. "ms", draw(state, 50) .. "%"
  return { latency = latency, loss = loss }, format(", { latency = \"%s\", loss = \"%s\" }", latency, loss)
end)

local function breaks_node(name, make, words)
  return function(state)
    local host = pick(state, hosts_of(state))
    if not host or registry.host_count < 2 then return end
    local fault = make(registry.by_host[host])
    return format("local net_fault = %s(%s%s)", name, core.word(host), words), "net_fault:heal()", function() fault:heal() end
  end
end
KINDS.isolate = breaks_node("isolate", faults.isolate, "")
KINDS.firewall = breaks_node("firewall", function(node) return faults.firewall(node, { port = "bus" }) end, ", { port = \"bus\" }")

function KINDS.failover(state)
  local host = pick(state, hosts_of(state, function(host, node) return core.status(host) == "running" and node:role() == "replica" end))
  if not host then return end
  core.spawn(true, function() registry.by_host[host]:failover() end)
  return core.word(host) .. ":failover()"
end

function KINDS.reshard(state)
  local cluster = registry.first_cluster
  local owners = hosts_of(state, function(_, node) return cluster and registry.members[cluster].names[node.name] == node and node:slots() > 0 end)
  if #owners < 2 then return end
  local from, to = take(state, owners, 1)[1], take(state, owners, 1)[1]
  local slots = 10 * draw(state, 20)
  core.spawn(true, function() cluster:reshard { slots = slots, from = registry.by_host[from], to = registry.by_host[to] } end)
  return format("%s:reshard { slots = %d, from = %s, to = %s }", core.cluster_word(), slots, core.word(from), core.word(to))
end

-- Returns a function that migrates a few random slots, as a kind of fault. It starts no migration while another operation is running.
local function migrates(atomic)
  return function(state)
    local cluster = registry.first_cluster
    if not cluster or require("admin.operation").is_running() then return end
    local last = state.slots and pick(state, state.slots) or draw(state, 16384) - 1
    local owner = cluster:owner(last)
    local to = pick(state, hosts_of(state, function(host, node)
      return owner and node ~= owner and registry.members[cluster].names[node.name] == node and node:slots() > 0
        and (not atomic or core.atomic_way(registry.node_hosts[owner], host))
    end))
    if not to then return end
    local slots = format("%d-%d", math.max(0, last + 1 - draw(state, 3)), last)
    local pace = not atomic and draw(state, 3) == 1 and draw(state, 50) .. "ms" or nil
    core.spawn(true, function() cluster:reshard { slots = slots, to = registry.by_host[to], atomic = atomic, pace = pace } end)
    return format("%s:reshard { slots = \"%s\", to = %s%s }", core.cluster_word(), slots, core.word(to),
      format(", atomic = %s", atomic) .. (pace and format(", pace = \"%s\"", pace) or ""))
  end
end
KINDS.migration, KINDS.atomic_migration = migrates(false), migrates(true)

-- These kinds are not used by default, because another default kind would change the faults that each seed selects in existing scenarios.
local ONLY_IF_LISTED = { slow_disk = true, migration = true, atomic_migration = true }

local instead = { partition = "cut", split = "cut", crash = "kill", stop = "kill", pause = "freeze", hang = "freeze", power = "power_off",
  clock = "set_clock", disk = "fill_disk", full_disk = "fill_disk", loss = "link", lossy = "link", lossy_link = "link", latency = "link",
  reboot = "restart", promote = "failover", migrate = "reshard", oneway = "one_way", port = "firewall" }

local function read_kinds(kinds)
  if type(kinds) == "string" then kinds = { kinds } end
  if kinds == nil then return tables.filter(tables.names_of(KINDS), function(kind) return not ONLY_IF_LISTED[kind] end) end
  if type(kinds) ~= "table" or tables.creation_order[kinds] or #kinds == 0 then fail("nemesis: kinds must be a list, as in { \"kill\", \"cut\" }, not %s", shown(kinds)) end
  for _, kind in ipairs(kinds) do
    if type(kind) ~= "string" or not KINDS[kind] then
      local meant = type(kind) == "string" and instead[kind:lower()]
      fail("nemesis: unknown kind %s%s", shown(kind), meant and format("; write \"%s\"", meant) or errors.hint(kind, tables.names_of(KINDS)))
    end
  end
  return { table.unpack(kinds) }
end

local function read_zones(zones)
  if zones == nil then return nil end
  if type(zones) == "string" then zones = { zones } end
  if type(zones) ~= "table" or tables.creation_order[zones] then fail("nemesis: zones must be a list of zone names, as in { \"a\", \"b\" }, not %s", shown(zones)) end
  local set = {}
  for _, name in ipairs(zones) do
    if not tables.index_of(registry.zone_names, name) then fail("nemesis: unknown zone %s%s", shown(name), errors.hint(name, registry.zone_names)) end
    set[name] = true
  end
  return set
end

local function read_nodes(nodes)
  if nodes == nil then return nil end
  if registry.is_node(nodes) then nodes = { nodes } end
  if registry.members[nodes] then nodes = registry.members[nodes].nodes end
  if type(nodes) ~= "table" or tables.creation_order[nodes] or #nodes == 0 then fail("nemesis: nodes must be a list of nodes, as in { c.n1, c.n2 }, not %s", shown(nodes)) end
  local set = {}
  for i, node in ipairs(nodes) do set[registry.host_of(node, "nemesis: nodes, entry " .. i)] = true end
  return set
end

local function read_slots(slots)
  if slots == nil then return nil end
  if type(slots) ~= "table" or tables.creation_order[slots] or duration.is(slots) or #slots == 0 then
    fail("nemesis: slots must be a list of slots, as in { 0, 866 }, not %s", shown(slots))
  end
  return tables.map(slots, function(slot) return check.integer(slot, 0, 16383, "nemesis: a slot") end)
end

-- A duration or a list of durations, as a list of ns.
local function read_durations(value, what)
  local is_list = type(value) == "table" and not duration.is(value) and not tables.creation_order[value] and #value > 0
  return tables.map(is_list and value or { value }, function(each) return duration.to_ns(each, what) end)
end

-- Picks one of the durations. A list of one does not consume a random number.
local function pick_duration(state, list) return list[2] and pick(state, list) or list[1] end

local function heal_one(state, number)
  local heal = state.standing[number]
  if not heal then return end
  state.standing[number] = nil
  core.healed(number, (heal()))
end

local function inject(state)
  local begin, heal, healing = KINDS[state.kinds[draw(state, #state.kinds)]](state)
  if not begin then return false end -- no node is left that this kind of fault can hit
  local number = core.drew(state.line, state.since, begin, heal)
  if healing then
    state.standing[number] = healing
    if state.heal then
      core.spawn(true, function()
        core.sleep(pick_duration(state, state.heal))
        heal_one(state, number)
      end)
    end
  end
  return true
end

local function stop(state)
  state.over = true
  for _, number in ipairs(tables.sorted_keys(state.standing)) do heal_one(state, number) end
end

-- Injects one fault at a random time in each period.
local function work(state, periods, count, ends)
  local begins = core.now()
  while not state.over and count > 0 do
    local every = pick_duration(state, periods)
    local at = begins + (draw(state, every // 1000000) - 1) * 1000000 -- whole milliseconds are easier to read
    if at >= ends then break end
    core.sleep(at - core.now())
    if state.over then return end
    if inject(state) then count = count - 1 end
    begins = begins + every
    core.sleep(begins - core.now())
  end
  if ends < math.maxinteger and not state.over then
    core.sleep(math.max(0, ends - core.now()))
    stop(state)
  end
end

local nemesis_options = { kinds = "any", every = "any", heal = "any", count = "number", nodes = "any", zones = "any", stop = "any", slots = "any" }
local made = 0

---@param options NemesisOptions?
---@return Task
function nemesis.nemesis(options)
  options = options or {}
  check.options(options, nemesis_options, "nemesis")
  local every = read_durations(options.every == nil and "5s" or options.every, "nemesis: every")
  if tables.find(every, function(ns) return ns < 1000000 end) then fail("nemesis: every must be at least \"1ms\"") end
  local count = options.count and check.integer(options.count, 1, 1000000, "nemesis: count") or math.huge
  local ends = options.stop ~= nil and core.now() + duration.to_ns(options.stop, "nemesis: stop") or math.maxinteger
  made = made + 1
  local state = { number = made, draws = 0, line = core.line(), since = core.now(), hit = {}, standing = {}, over = false, kinds = read_kinds(options.kinds),
    zones = read_zones(options.zones), only = read_nodes(options.nodes), slots = read_slots(options.slots),
    heal = options.heal ~= false and read_durations(options.heal == nil and "10s" or options.heal, "nemesis: heal") }
  core.spawn(true, function() work(state, every, count, ends) end)
  return scheduler.new_task(function() stop(state) end)
end

return nemesis
