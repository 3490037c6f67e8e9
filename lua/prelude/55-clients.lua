-- Clients: machines without a redis-server, from which connections and workloads reach the nodes over the network.

local Client = { __name = "client", __metatable = "client" }
local client_methods = {}
local client_hosts = {}  -- client -> host number
local client_fields = {} -- client -> what a script may read: name, zone, ip
local client_count = 0

Client.__tostring = function(self) return client_fields[self].name end
Client.__concat = function(a, b) return tostring(a) .. tostring(b) end
Client.__newindex = function(self, key) fail("%s: %s cannot be set", client_fields[self].name, shown(key)) end
-- The counts of its workload, and what follows from them.
local workloads = {} -- client -> number of its workload
local function count_of(self, key)
  if type(key) ~= "string" or not workloads[self] then return nil end
  if key == "p50" then return span(core.workload_percentile(workloads[self], 500)) end
  if key == "p99" then return span(core.workload_percentile(workloads[self], 990)) end
  local counts = core.workload_counts(workloads[self])
  if key == "latency" then return span(counts.well > 0 and counts.took_us * 1000 // counts.well or 0) end
  if key == "slowest" then return span(counts.slowest_us * 1000) end
  return counts[key]
end

local count_names = { "begun", "acked", "answered", "failed", "unknown", "moved", "asked", "refreshes", "errors", "timeouts",
  "refused", "closed", "clusterdown", "tryagain", "other_errors", "under_way", "latency", "slowest", "p50", "p99" }

Client.__index = function(self, key)
  local value = client_methods[key]
  if value == nil then value = client_fields[self][key] end
  if value == nil and key ~= "took_us" and key ~= "slowest_us" and key ~= "well" then value = count_of(self, key) end
  if value ~= nil then return value end
  local names = names_of(client_methods)
  for _, name in ipairs(names_of(client_fields[self])) do names[#names + 1] = name end
  for _, name in ipairs(count_names) do
    if name == key then fail("%s has no %s: it has no workload", client_fields[self].name, key) end
    names[#names + 1] = name
  end
  fail("a client has no %s%s", shown(key), better("client", key, names))
end

local function client_host(self, method)
  local host = self ~= nil and client_hosts[self]
  if not host then fail("call %s with a colon, as in shop:%s(...)", method, method) end
  return host
end

local client_options = { name = "string", zone = "string" }

local function add_client(options)
  local name, zone = options.name or "client" .. (client_count + 1), options.zone or ""
  if not name:find("^[%a_\x80-\xff][%w_\x80-\xff]*$") then
    fail("client: the name %s must be letters of any script, digits and _, beginning with a letter", shown(name))
  end
  if zone ~= "" then add_zone(zone) end
  local ip = free_ip(0x0A010001 + client_count)
  local host, wrong = core.client_add(name, zone, ip)
  if not host then fail("client: %s", wrong) end
  client_count, machine_count = client_count + 1, machine_count + 1
  local self = new_handle(Client)
  client_hosts[self], by_host[host] = host, self
  client_fields[self] = { name = name, zone = zone,
    ip = format("%d.%d.%d.%d", ip >> 24 & 255, ip >> 16 & 255, ip >> 8 & 255, ip & 255) }
  return self
end

function client(options)
  if options == nil then options = {} end
  if type(options) ~= "table" or meta_of(options) then fail("client wants a table, as in client { name = \"shop\" }, not %s", shown(options)) end
  check_options(options, client_options, "client")
  return add_client(options)
end

function client_methods.connect(self, node)
  local host = client_host(self, "connect")
  host_of(node, "connect: the other side")
  return connect(node, host)
end

-- Workloads ---------------------------------------------------------------------------------------------------------

local workload_options = { name = "string", zone = "string", rate = "number", loops = "number", keys = "string", mix = "table",
  timeout = "any", pause = "any", attempts = "number", limit = "number", in_order = "boolean", refresh = "boolean",
  policy = "string", refresh_every = "any", reads = "string", several = "number", pipeline = "number", value_size = "any",
  hot = "table", weight = "number" }
local commands = { set = "number", get = "number", mset = "number", mget = "number", del = "number" }
local policies = core.policies()

local function policy_number(name)
  return policies[name] or fail("client: no library is called %s%s", shown(name), hint(name, names_of(policies)))
end

-- A number of bytes, or a range of them: 100 or { 50, 2000 }.
local function value_sizes(size)
  local least, most = size, size
  if type(size) == "table" and not meta_of(size) then least, most = size[1], size[2] end
  least = whole(least, 0, 1048576, "client: value_size")
  return least, whole(most, least, 1048576, "client: value_size")
end

-- What core.workload_add takes, all in whole numbers. With a policy the library has times of its own.
local function workload_numbers(options)
  local mix, own = options.mix or { set = 1 }, options.policy ~= nil
  check_options(mix, commands, "client: mix", "client: mix")
  local function time(name, default)
    if options[name] == nil then return own and 0 or ns_of(default, name) end
    local ns = ns_of(options[name], "client: " .. name)
    return ns > 0 and ns or fail("client: %s must be longer than 0", name)
  end
  local function weight(name) return whole(mix[name] or 0, 0, 1000000, "client: mix." .. name) end
  if options.reads and options.reads ~= "primaries" and options.reads ~= "replicas" then
    fail("client: reads must be \"primaries\" or \"replicas\", not %s", shown(options.reads))
  end
  local hot = options.hot or { keys = 0, share = 0 }
  check_options(hot, { keys = "number", share = "any" }, "client: hot")
  local least, most = value_sizes(options.value_size or 0)
  local heavy = whole(options.weight or 1, 1, 100000, "client: weight")
  local more = heavy < 10 and heavy or 10 -- light requests cost little
  return {
    rate = whole(options.rate or (options.loops and 0 or 100), 0, 1000000 * more, "client: rate"),
    loops = whole(options.loops or 0, 0, 10000 * more, "client: loops"), weight = heavy, limit = whole(options.limit or 0, 0, 1 << 40, "client: limit"),
    sets = weight "set", gets = weight "get", msets = weight "mset", mgets = weight "mget", dels = weight "del",
    several = (mix.mset or mix.mget or mix.del) and whole(options.several or 3, 1, 16, "client: several") or 0, in_order = options.in_order,
    refresh = options.refresh == nil or options.refresh,
    refresh_every = options.refresh_every and ns_of(options.refresh_every, "client: refresh_every") or 0,
    timeout = time("timeout", "1s"), pause = time("pause", "100ms"),
    attempts = options.attempts and whole(options.attempts, 1, 1000, "client: attempts") or (own and 0 or 5),
    policy = own and policy_number(options.policy) or policies.plain, reads_replicas = options.reads == "replicas",
    pipeline = whole(options.pipeline or 0, 0, 1000, "client: pipeline"), value_least = least, value_most = most,
    hot_keys = whole(hot.keys or 1, 0, 1000000000, "client: hot.keys"), hot_ppm = parts_of(hot.share or 0.5, "client: hot.share"),
  }
end

local cluster_of = {} -- client -> its cluster
local weights = {}    -- client -> so many requests does one of its stand for
local function add_workload(cluster, client, keys, numbers)
  local seeds = {}
  for i, each in ipairs(nodes_of(cluster, "client")) do seeds[i] = host_numbers[each] end
  local number, wrong = core.workload_add(client_hosts[client], keys, seeds, numbers)
  if not number then fail("client: %s", wrong) end
  workloads[client], cluster_of[client], weights[client] = number, cluster, numbers.weight
  return client
end

-- c:client { rate = 200, keys = "order:{1..500}", mix = { set = 1, get = 4 } }
function cluster_methods.client(self, options)
  nodes_of(self, "client")
  if type(options) ~= "table" or meta_of(options) then fail("client wants a table, as in c:client { rate = 200 }, not %s", shown(options)) end
  if options.keys ~= nil and type(options.keys) ~= "string" then
    fail("client: keys must be a text such as \"order:{1..500}\", not %s", shown(options.keys))
  end
  check_options(options, workload_options, "client", "client option")
  if options.rate and options.loops then fail("client: either rate or loops, not both: operations begin by the clock, or when others end") end
  local numbers = workload_numbers(options)
  return add_workload(self, add_client(options), options.keys or "key:{1..1000}", numbers)
end

local function workload_of(self, method)
  client_host(self, method)
  return workloads[self] or fail("%s has no workload; c:client { rate = 200 } makes one", client_fields[self].name)
end
function client_methods.stop(self) core.workload_go(workload_of(self, "stop"), false) end
function client_methods.go(self) core.workload_go(workload_of(self, "go"), true) end

-- Where it believes a slot to be.
function client_methods.owner(self, slot)
  local host = core.workload_owner(workload_of(self, "owner"), whole(slot, 0, 16383, "owner: the slot"))
  return host and by_host[host]
end

-- One command ----------------------------------------------------------------------------------------------------------

-- Sent as the library sends it: to the owner of its key, after MOVED and ASK, again after trouble.
local function client_call(client, line) return outcome(core.call(ANSWER, line, nil, nil, false, false, workloads[client])) end

function client_methods.call(self, ...)
  workload_of(self, "call")
  return client_call(self, line_of("call", ...))
end
function client_methods.set(self, key, value)
  workload_of(self, "set")
  if key == nil or value == nil then fail("set wants a key and a value, as in c:set(\"foo\", 1)") end
  return client_call(self, line_of("set", "SET", key, value))
end
function client_methods.get(self, key)
  workload_of(self, "get")
  if key == nil then fail("get wants a key, as in c:get \"foo\"") end
  return client_call(self, line_of("get", "GET", key))
end

-- The commands of c:call(...) come from a client machine of the cluster's own, made when it is first needed.
local users = {} -- cluster -> client
local function user_of(self, method)
  nodes_of(self, method)
  if users[self] then return users[self] end
  local taken, name, number = {}, "user", 1
  for host = 0, machine_count - 1 do taken[by_host[host].name] = true end
  while taken[name] do number = number + 1; name = "user" .. number end
  users[self] = add_workload(self, add_client { name = name }, "user", { sets = 1, refresh = true, timeout = S, pause = S // 10, attempts = 50 })
  return users[self]
end
function cluster_methods.call(self, ...) return user_of(self, "call"):call(...) end
function cluster_methods.set(self, key, value) return user_of(self, "set"):set(key, value) end
function cluster_methods.get(self, key) return user_of(self, "get"):get(key) end

-- The ledger --------------------------------------------------------------------------------------------------------

-- Which acknowledged writes are lost, and through which window of protocol.md §10.5; of all clients or of one.
local function ledger_of(cluster, acked, only)
  local hosts, clients = scope(cluster, "ledger"), {}
  for host = 0, machine_count - 1 do
    local client = by_host[host]
    if cluster_of[client] == cluster then clients[#clients + 1] = host end
    if cluster_of[client] == cluster and (only or client) == client and (weights[client] or 1) > 1 then
      fail("ledger: the ledger follows single writes, and one of %s stands for %d; make that client without a weight", client.name, weights[client])
    end
  end
  local total, lost = core.ledger(50000000 + 4 * longest_way, hosts, clients)
  local book = { acked = acked or total, lost = 0, by_window = {}, unexplained = 0, writes = {} }
  for window = 1, 11 do book.by_window[window] = 0 end
  for _, write in ipairs(lost) do
    local by, client = by_host[write.by], by_host[write.client]
    if only == nil or client == only then
      book.lost = book.lost + 1
      if write.window == 0 then book.unexplained = book.unexplained + 1
      else book.by_window[write.window] = book.by_window[write.window] + 1 end
      book.writes[book.lost] = { number = write.number, key = write.key, value = write.value, client = client, by = by, acked = span(write.acked),
        window = write.window, why = write.word }
    end
  end
  return strict(book, "a ledger")
end

function cluster_methods.ledger(self)
  return ledger_of(self)
end
function client_methods.ledger(self)
  workload_of(self, "ledger")
  return ledger_of(cluster_of[self], self.acked, self)
end
