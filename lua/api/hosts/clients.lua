-- Clients: hosts without a redis-server, their workloads, and the ledger of lost writes.
local core = require "core"
local check, duration, errors = require "base.check", require "base.duration", require "base.errors"
local object, resp, suggestions = require "base.object", require "base.resp", require "base.suggestions"
local tables = require "base.tables"
local connections, links, registry = require "hosts.connections", require "hosts.links", require "hosts.registry"
local fail, shown, cluster_methods = errors.fail, errors.shown, registry.Cluster.methods

local clients = {}
clients.Client = object.class("client")
local client_methods = clients.Client.methods
local client_fields = {} -- client -> its readable fields: name, zone, ip
local client_count = 0

clients.Client.__tostring = function(self) return client_fields[self].name end
local workloads = {} -- client -> number of its workload
local function count_of(self, key)
  if type(key) ~= "string" or not workloads[self] then return nil end
  if key == "p50" then return duration.from_ns(core.workload_percentile(workloads[self], 500)) end
  if key == "p99" then return duration.from_ns(core.workload_percentile(workloads[self], 990)) end
  local counts = core.workload_counts(workloads[self])
  if key == "latency" then return duration.from_ns(counts.well > 0 and counts.took_us * 1000 // counts.well or 0) end
  if key == "slowest" then return duration.from_ns(counts.slowest_us * 1000) end
  return counts[key]
end

local count_names = { "begun", "acked", "answered", "failed", "unknown", "moved", "asked", "refreshes", "errors", "timeouts",
  "refused", "closed", "clusterdown", "tryagain", "other_errors", "under_way", "latency", "slowest", "p50", "p99" }

clients.Client.__index = function(self, key)
  local value = client_methods[key]
  if value == nil then value = client_fields[self][key] end
  if value == nil and key ~= "took_us" and key ~= "slowest_us" and key ~= "well" then value = count_of(self, key) end
  if value ~= nil then return value end
  local names = tables.names_of(client_methods)
  for _, name in ipairs(tables.names_of(client_fields[self])) do names[#names + 1] = name end
  if tables.index_of(count_names, key) then fail("%s has no %s: it has no workload", client_fields[self].name, key) end
  table.move(count_names, 1, #count_names, #names + 1, names)
  fail("a client has no %s%s", shown(key), suggestions.hint("client", key, names))
end

local function client_host(self, method)
  local host = registry.client_hosts[self]
  if not host then fail("call %s with a colon, as in shop:%s(...)", method, method) end
  return host
end

local client_options = { name = "string", zone = "string" }

---@param name string
---@param zone string
---@param ip integer
---@param program string? The machine stands for the real clients of this program; "" is all programs
---@return Client
function clients.add_machine(name, zone, ip, program)
  local host, err = core.client_add(name, zone, ip, program)
  if not host then fail("client: %s", err) end
  registry.host_count, registry.real_programs[host] = registry.host_count + 1, program
  local self = object.new(clients.Client)
  registry.client_hosts[self], registry.by_host[host] = host, self
  client_fields[self] = { name = name, zone = zone,
    ip = registry.ip_text(ip) }
  return self
end

local function add_client(options)
  local name, zone = options.name or ("client%d"):format(client_count + 1), options.zone or ""
  check.name(name, "client")
  if zone ~= "" then registry.add_zone(zone) end
  local self = clients.add_machine(name, zone, registry.take_ip(0x0A010001 + client_count))
  client_count = client_count + 1
  return self
end

---@param options ClientOptions?
---@return Client
function clients.client(options)
  if options == nil then options = {} end
  check.table(options, "client", "client { name = \"shop\" }")
  check.options(options, client_options, "client")
  return add_client(options)
end

---@param self Client
---@param node Node
---@return Connection
function client_methods.connect(self, node)
  local host = client_host(self, "connect")
  registry.host_of(node, "connect: the argument")
  return connections.open(node, host)
end

local workload_options = { name = "string", zone = "string", rate = "number", loops = "number", keys = "string", mix = "table",
  timeout = "any", pause = "any", attempts = "number", limit = "number", in_order = "boolean", refresh = "boolean",
  policy = "string", refresh_every = "any", reads = "any", several = "number", pipeline = "number", value_size = "any",
  hot = "table", weight = "number" }
local commands = { set = "number", get = "number", mset = "number", mget = "number", del = "number" }
local policies = core.policies()

local function policy_number(name)
  return policies[name] or fail("client: unknown policy %s%s", shown(name), errors.hint(name, tables.names_of(policies)))
end

local function value_sizes(size)
  local least, most = size, size
  if type(size) == "table" and not core.meta(size) then least, most = size[1], size[2] end
  least = check.integer(least, 0, 1048576, "client: value_size")
  return least, check.integer(most, least, 1048576, "client: value_size")
end

-- Converts the options of a workload to the integer arguments of core.workload_add(). With a `policy` (a model of a client library), omitted timeouts are the library's.
local function workload_numbers(options)
  local mix, own = options.mix or { set = 1 }, options.policy ~= nil
  check.options(mix, commands, "client: mix", "client: mix")
  local function time(name, default)
    if options[name] == nil then return own and 0 or duration.to_ns(default, name) end
    local ns = duration.to_ns(options[name], "client: " .. name)
    return ns > 0 and ns or fail("client: %s must be greater than 0", name)
  end
  local function weight(name) return check.integer(mix[name] or 0, 0, 1000000, "client: mix." .. name) end
  if options.reads and options.reads ~= "primaries" and options.reads ~= "replicas" then
    fail("client: reads must be \"primaries\" or \"replicas\", not %s%s", shown(options.reads),
      type(options.reads) == "number" and "; for a share of reads, write mix = { get = 4, set = 1 }" or "")
  end
  local hot = options.hot or { keys = 0, share = 0 }
  check.options(hot, { keys = "number", share = "any" }, "client: hot")
  local least, most = value_sizes(options.value_size or 0)
  local heavy = check.integer(options.weight or 1, 1, 100000, "client: weight")
  local more = heavy < 10 and heavy or 10 -- the factor by which the options rate and loops can exceed their usual maximum, if each request stands for `weight` real ones
  return {
    rate = check.integer(options.rate or (options.loops and 0 or 100), 0, 1000000 * more, "client: rate"),
    loops = check.integer(options.loops or 0, 0, 10000 * more, "client: loops"), weight = heavy, limit = check.integer(options.limit or 0, 0, 1 << 40, "client: limit"),
    sets = weight "set", gets = weight "get", msets = weight "mset", mgets = weight "mget", dels = weight "del",
    several = (mix.mset or mix.mget or mix.del) and check.integer(options.several or 3, 1, 16, "client: several") or 0, in_order = options.in_order,
    refresh = options.refresh == nil or options.refresh,
    refresh_every = options.refresh_every and duration.to_ns(options.refresh_every, "client: refresh_every") or 0,
    timeout = time("timeout", "1s"), pause = time("pause", "100ms"),
    attempts = options.attempts and check.integer(options.attempts, 1, 1000, "client: attempts") or (own and 0 or 5),
    policy = own and policy_number(options.policy) or policies.plain, reads_replicas = options.reads == "replicas",
    pipeline = check.integer(options.pipeline or 0, 0, 1000, "client: pipeline"), value_least = least, value_most = most,
    hot_keys = check.integer(hot.keys or 1, 0, 1000000000, "client: hot.keys"), hot_ppm = check.fraction(hot.share or 0.5, "client: hot.share"),
  }
end

clients.cluster_of = {} -- client -> its cluster
local weights = {}    -- client -> how many requests each of its simulated requests stands for (the option `weight`)
local is_endless, is_stopped = {}, {} -- client -> whether it has a rate or loops, and no limit; whether client:stop() is in effect
local function add_workload(cluster, client, keys, numbers)
  local seeds = {}
  for i, each in ipairs(registry.nodes_of(cluster, "client")) do seeds[i] = registry.node_hosts[each] end
  local number, err = core.workload_add(registry.client_hosts[client], keys, seeds, numbers)
  if not number then fail("client: %s", err) end
  workloads[client], clients.cluster_of[client], weights[client] = number, cluster, numbers.weight
  is_endless[client] = (numbers.rate or 0) + (numbers.loops or 0) > 0 and numbers.limit == 0
  return client
end

---Returns whether a client keeps sending requests to the cluster.
---@param cluster Cluster
---@return boolean
function clients.has_load(cluster)
  for host = 0, registry.host_count - 1 do
    local client = registry.by_host[host]
    if clients.cluster_of[client] == cluster and is_endless[client] and not is_stopped[client] then return true end
  end
  return false
end

---@param self Cluster
---@param options WorkloadOptions
---@return Client
function cluster_methods.client(self, options)
  registry.nodes_of(self, "client")
  check.table(options, "client", "c:client { rate = 200 }")
  if options.keys ~= nil and type(options.keys) ~= "string" then
    fail("client: keys must be a string such as \"order:{1..500}\", not %s", shown(options.keys))
  end
  check.options(options, workload_options, "client", "client option")
  if options.rate and options.loops then fail("client: rate and loops are mutually exclusive; use rate for a fixed request rate, or loops for a fixed concurrency") end
  local numbers = workload_numbers(options)
  if numbers.reads_replicas and options.policy == "redis-cli" then require("mistakes").ignored_reads() end
  if options.keys then require("mistakes").check_key_pattern(options.keys) end
  local keys = options.keys or "key:{1..1000}"
  if numbers.several > 1 then require("mistakes").check_hash_tag(keys, numbers) end
  return add_workload(self, add_client(options), keys, numbers)
end

---Checks that a method was called on a client with a workload.
---@param self any
---@param method string
---@return integer
function clients.workload_of(self, method)
  client_host(self, method)
  return workloads[self] or fail("%s has no workload; create the client with c:client { rate = 200 }", client_fields[self].name)
end

---@param self Client
function client_methods.stop(self)
  core.workload_go(clients.workload_of(self, "stop"), false)
  is_stopped[self] = true
end

---@param self Client
function client_methods.go(self)
  core.workload_go(clients.workload_of(self, "go"), true)
  is_stopped[self] = nil
end

---@param self Client
---@param slot integer
---@return Node?
function client_methods.owner(self, slot)
  local host = core.workload_owner(clients.workload_of(self, "owner"), check.integer(slot, 0, 16383, "owner: the slot"))
  return host and registry.by_host[host]
end

-- Sends a command as the client library does: to the owner of its key, following MOVED and ASK, with retries.
local function client_call(client, line) return resp.result(core.call(resp.TIMEOUT, line, nil, nil, false, false, workloads[client])) end

---@param self Client
---@param ... string|number
---@return any reply
---@return string? error
function client_methods.call(self, ...)
  clients.workload_of(self, "call")
  return client_call(self, resp.command_line("call", ...))
end

---@param self Client
---@param key Key
---@param value string|number
---@param ... string|number Options of SET, such as "EX", 10
---@return string? reply
---@return string? error
function client_methods.set(self, key, value, ...)
  clients.workload_of(self, "set")
  if key == nil or value == nil then fail("set expects a key and a value, as in c:set(\"foo\", 1)") end
  if select("#", ...) == 0 then return client_call(self, resp.command_line("set", "SET", key, value)) end
  local mistakes = require "mistakes"
  local reply, err = client_call(self, resp.command_line("set", "SET", key, value, mistakes.set_options(...)))
  if not err then return reply end
  mistakes.check_set_error(err)
  return nil, err
end

---@param self Client
---@param key Key
---@return string? value
---@return string? error
function client_methods.get(self, key)
  clients.workload_of(self, "get")
  if key == nil then fail("get expects a key, as in c:get \"foo\"") end
  return client_call(self, resp.command_line("get", "GET", key))
end

-- c:call() sends its commands from one client host for each cluster, which is created on first use.
local users = {} -- cluster -> client
local function user_of(self, method)
  registry.nodes_of(self, method)
  if users[self] then return users[self] end
  users[self] = add_workload(self, add_client { name = registry.unique_name "user" }, "user",
    { sets = 1, refresh = true, timeout = duration.SECOND, pause = duration.SECOND // 10, attempts = 50 })
  return users[self]
end

---@param self Cluster
---@param ... string|number
---@return any reply
---@return string? error
function cluster_methods.call(self, ...) return user_of(self, "call"):call(...) end

---@param self Cluster
---@param key Key
---@param value string|number
---@param ... string|number Options of SET, such as "EX", 10
---@return string? reply
---@return string? error
function cluster_methods.set(self, key, value, ...) return user_of(self, "set"):set(key, value, ...) end

---@param self Cluster
---@param key Key
---@return string? value
---@return string? error
function cluster_methods.get(self, key) return user_of(self, "get"):get(key) end

local function new_ledger(acked)
  local ledger = { acked = acked, lost = 0, undecided = 0, superseded = 0, by_window = {}, unexplained = 0, writes = {} }
  for window = 1, 11 do ledger.by_window[window] = 0 end
  return ledger
end

local function count_loss(ledger, window, count)
  ledger.lost = ledger.lost + count
  if window == 0 then ledger.unexplained = ledger.unexplained + count
  else ledger.by_window[window] = ledger.by_window[window] + count end
end

local function margin() return 50000000 + 4 * links.longest_delay end

-- Adds the writes of real clients to `ledger`, the account of acknowledged and lost writes. Only the nodes `hosts` and the client program `program` count; nil means all.
local function add_real_writes(ledger, hosts, program)
  local acked, writes = core.real_ledger(margin(), hosts, program)
  ledger.acked = ledger.acked + acked
  for _, write in ipairs(tables.filter(writes, function(each) return each.program == (program or each.program) end)) do
    if write.is_undecided then ledger.undecided = ledger.undecided + write.count
    elseif not write.is_missing then ledger.superseded = ledger.superseded + write.count end
    if write.is_missing then
      count_loss(ledger, write.window, write.count)
      ledger.writes[#ledger.writes + 1] = { number = write.number, key = write.key, count = write.count,
        client = require("real_clients").real_clients(write.program), by = registry.by_host[write.by],
        acked = duration.from_ns(write.acked), window = write.window, why = write.word }
    end
  end
end

---The acknowledged writes that are lost, of all clients or of one (docs/protocol.md §10.5).
---@param cluster Cluster
---@param acked integer?
---@param only Client?
---@return Ledger
function clients.ledger(cluster, acked, only)
  local hosts, writers = registry.scope(cluster, "ledger"), {}
  for host = 0, registry.host_count - 1 do
    local client = registry.by_host[host]
    if clients.cluster_of[client] == cluster then writers[#writers + 1] = host end
    if clients.cluster_of[client] == cluster and (only or client) == client and (weights[client] or 1) > 1 then
      fail("ledger: cannot track individual writes of %s, which has weight %d; remove the option weight", client.name, weights[client])
    end
  end
  local total, lost = core.ledger(margin(), hosts, writers)
  local ledger = new_ledger(acked or total)
  for _, write in ipairs(lost) do
    local by, client = registry.by_host[write.by], registry.by_host[write.client]
    if only == nil or client == only then
      count_loss(ledger, write.window, 1)
      ledger.writes[ledger.lost] = { number = write.number, key = write.key, value = write.value, client = client, by = by, acked = duration.from_ns(write.acked),
        window = write.window, why = write.word, count = 1 }
    end
  end
  if not only then add_real_writes(ledger, hosts) end
  return object.strict(ledger, "the ledger")
end

---@param self Cluster
---@return Ledger
function cluster_methods.ledger(self) return clients.ledger(self) end

---@param self Client
---@return Ledger
function client_methods.ledger(self)
  local program = registry.real_programs[registry.client_hosts[self]]
  if program then
    local ledger = new_ledger(0)
    add_real_writes(ledger, nil, program ~= "" and program or nil)
    return object.strict(ledger, "the ledger")
  end
  clients.workload_of(self, "ledger")
  return clients.ledger(clients.cluster_of[self], self.acked, self)
end

return clients
