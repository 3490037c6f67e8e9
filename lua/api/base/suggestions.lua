-- This module maps wrong names that users commonly try to an example of the correct call, for error messages.
-- An example must not name a node that the user did not mean. It has c.NODE instead, which is replaced if the node is known (lua/syntax/runtime_errors.h).
local core = require "core"
local errors, tables = require "base.errors", require "base.tables"

local suggestions = {}
local dies, connected = "c.NODE:kill()", "c:client { rate = 200 }"
local waits = "wait_until(function() return c:converged() end, \"30s\")"
local checks, closes = "expect(c:converged(), \"the cluster has converged\")", "firewall(c.NODE, { port = \"bus\" })"
local cuts = "cut(SIDE, OTHER_SIDE) with two lists of nodes, or isolate(c.NODE)"
local moves = "c:reshard { slots = 1000, from = c.SOURCE, to = c.TARGET }"

local instead = {
  cluster = {
    add = "c:add_node()", join = "c:add_node()", meet = "c:add_node()", crash = dies, freeze = "c.NODE:freeze()",
    remove = "c:del_node(c.NODE)", delete = "c:del_node(c.NODE)", forget = "c:del_node(c.NODE)", remove_node = "c:del_node(c.NODE)",
    delete_node = "c:del_node(c.NODE)", write = "c:set(\"foo\", 1)", put = "c:set(\"foo\", 1)", read = "c:get \"foo\"", del = "c:call(\"DEL\", \"foo\")",
    command = "c:call(\"GET\", \"foo\")", exec = "c:call(\"GET\", \"foo\")", execute = "c:call(\"GET\", \"foo\")", send = "c:call(\"GET\", \"foo\")",
    cli = "c.NODE:cli \"CLUSTER NODES\"", move_slots = moves, migrate = moves, move = moves, migrate_slots = moves,
    masters = "c:primaries()", leaders = "c:primaries()", master = "c:owner(0)", primary = "c:owner(0)", leader = "c:owner(0)",
    slaves = "c:replicas()", followers = "c:replicas()", secondaries = "c:replicas()", size = "#c", count = "#c", length = "#c",
    start = "c:create()", form = "c:create()", init = "c:create()", wait = waits, ready = waits, wait_ready = waits, wait_converged = waits,
    wait_until_ready = waits, is_converged = "c:converged()", stable = "c:converged()", state = "c:states() or c.NODE:state()",
    status = "c:states() or c.NODE:state()", health = "c:check()", kill = dies, stop = dies, shutdown = dies, failover = "c.NODE:failover()",
    partition = cuts, split = cuts, cut = cuts, isolate = "isolate(c.NODE)", heal = "heal()", workload = connected, load = connected,
    writer = connected, add_client = connected, slot = "slot_of(\"foo\")", restart = "c.NODE:restart()", masters_count = "#c:primaries()",
  },
  node = {
    stop = dies, shutdown = dies, crash = dies, die = dies, down = dies, destroy = dies, fail = dies, off = dies,
    start = "c.NODE:restart()", up = "c.NODE:restart()", boot = "c.NODE:restart()", revive = "c.NODE:restart()", recover = "c.NODE:restart()",
    reboot = "c.NODE:restart()", pause = "c.NODE:freeze()", suspend = "c.NODE:freeze()", hang = "c.NODE:freeze()", sleep = "c.NODE:freeze()",
    resume = "c.NODE:thaw()", continue = "c.NODE:thaw()", unpause = "c.NODE:thaw()", unfreeze = "c.NODE:thaw()", set = "c:set(\"foo\", 1)",
    get = "c:get \"foo\"", command = "c.NODE:call(\"GET\", \"foo\")", exec = "c.NODE:call(\"GET\", \"foo\")", execute = "c.NODE:call(\"GET\", \"foo\")",
    send = "c.NODE:call(\"GET\", \"foo\")", run = "c.NODE:call(\"GET\", \"foo\")", promote = "c.NODE:failover()", takeover = "c.NODE:failover { takeover = true }",
    follow = "c.NODE:replicate(c.PRIMARY)", replicaof = "c.NODE:replicate(c.PRIMARY)", replica_of = "c.NODE:replicate(c.PRIMARY)", slaveof = "c.NODE:replicate(c.PRIMARY)",
    master = "c.NODE:primary()", leader = "c.NODE:primary()", is_master = "c.NODE:role() == \"primary\"", is_primary = "c.NODE:role() == \"primary\"",
    is_replica = "c.NODE:role() == \"replica\"", is_alive = "c.NODE:status() == \"running\"", alive = "c.NODE:status() == \"running\"",
    is_running = "c.NODE:status() == \"running\"", running = "c.NODE:status() == \"running\"", isolate = "isolate(c.NODE)", disconnect = "isolate(c.NODE)",
    partition = "isolate(c.NODE)", cut = "isolate(c.NODE)", reconnect = "heal()", heal = "heal()", delay = "link(c.NODE, c.OTHER, { latency = \"80ms\" })",
    wait = "c.NODE:wait_ready()", ready = "c.NODE:wait_ready()", wait_until_ready = "c.NODE:wait_ready()", config = "c.NODE:call \"CONFIG GET *\"",
    replica = "c:replicas_of(c.NODE)[1]", replicas = "c:replicas_of(c.NODE)", slaves = "c:replicas_of(c.NODE)",
    log = "c.NODE:cli \"CLUSTER INFO\"", reset = "c.NODE:call \"CLUSTER RESET\"",
  },
  client = {
    start = "shop:go()", resume = "shop:go()", continue = "shop:go()", pause = "shop:stop()", write = "shop:set(\"foo\", 1)", read = "shop:get \"foo\"",
    put = "shop:set(\"foo\", 1)", command = "shop:call(\"GET\", \"foo\")", exec = "shop:call(\"GET\", \"foo\")", send = "shop:call(\"GET\", \"foo\")",
    lost = "shop:ledger().lost", writes = "shop.acked", reads = "shop.answered", sent = "shop.begun", total = "shop.begun", ok = "shop.acked",
    kill = "shop:stop()", stats = "shop.acked, shop.errors, shop.latency",
  },
  ["client option"] = {
    writes = "rate = 100, mix = { set = 1 }", reads = "rate = 100, mix = { get = 1 }", ops = "rate = 100", qps = "rate = 100", rps = "rate = 100",
    writes_per_second = "rate = 100, mix = { set = 1 }", key = "keys = \"order:{1..500}\"", clients = "loops = 10", threads = "loops = 10",
    connections = "loops = 10", concurrency = "loops = 10", count = "limit = 1000", requests = "limit = 1000", size = "value_size = 100",
    retries = "attempts = 5",
  },
  ["client: mix"] = { write = "set = 1", writes = "set = 1", read = "get = 4", reads = "get = 4", put = "set = 1" },
  operation = {
    count = "slots = 1000", number = "slots = 1000", amount = "slots = 1000", target = "to = c.TARGET", dest = "to = c.TARGET", destination = "to = c.TARGET",
    source = "from = c.SOURCE", src = "from = c.SOURCE", node = "to = c.TARGET", speed = "pace = \"10ms\"", delay = "pace = \"10ms\"",
    masters = "primaries = 6", shards = "primaries = 6", nodes = "primaries = 6", slaves = "replicas = 1", cluster_replicas = "replicas = 1",
    master = "replica_of = c.PRIMARY", primary = "replica_of = c.PRIMARY", slave = "replica_of = true", replica = "replica_of = true", slaveof = "replica_of = c.PRIMARY",
    auth = "password = \"secret\"", pass = "password = \"secret\"", a = "password = \"secret\"", requirepass = "password = \"secret\"",
    username = "user = \"admin\"", version = "profile = \"valkey-9.1\"", use_empty_masters = "use_empty = true", async = "background = true",
  },
  ["server option"] = { -- wrong option names in cluster {} and node {}
    masters = "primaries = 3", master = "primaries = 3", primary = "primaries = 3", shards = "primaries = 3", leaders = "primaries = 3",
    size = "primaries = 3", count = "primaries = 3", num_masters = "primaries = 3", num_shards = "primaries = 3", partitions = "primaries = 3",
    slaves = "replicas = 1", slave = "replicas = 1", followers = "replicas = 1", secondaries = "replicas = 1", cluster_replicas = "replicas = 1",
    replicas_per_master = "replicas = 1", replicas_per_primary = "replicas = 1", replicas_per_shard = "replicas = 1",
    replication_factor = "replicas = 1", password = "requirepass = \"secret\", masterauth = \"secret\"",
    auth = "requirepass = \"secret\", masterauth = \"secret\"", pass = "requirepass = \"secret\", masterauth = \"secret\"",
    version = "profile = \"valkey-9.1\"", engine = "profile = \"valkey-9.1\"", cluster_timeout = "node_timeout = \"5s\"",
    node_timeout_ms = "node_timeout = \"5s\"", timeout_ms = "node_timeout = \"5s\"", latency = "link = { latency = \"1ms\" }", azs = "zones = 3",
    az = "zone = \"a\"", config = "conf = \"maxmemory 1gb\"", memory = "machine = { memory = \"16GB\" }", cores = "machine = { cores = 4 }",
  },
  event = {
    failover = "on(\"election_won\", function(e) ... end)", promoted = "on(\"role_changed\", function(e) ... end)",
    promotion = "on(\"role_changed\", function(e) ... end)", fail = "on(\"failed\", function(e) ... end)", pfail = "on(\"suspected\", function(e) ... end)",
    node_down = "on(\"failed\", function(e) ... end)", down = "on(\"failed\", function(e) ... end)", dead = "on(\"process_exited\", function(e) ... end)",
    killed = "on(\"process_exited\", function(e) ... end)", started = "on(\"process_started\", function(e) ... end)",
    moved = "on(\"redirected\", function(e) ... end)", ask = "on(\"redirected\", function(e) ... end)", redirect = "on(\"redirected\", function(e) ... end)",
    election = "on(\"election_started\", function(e) ... end)", vote = "on(\"vote_granted\", function(e) ... end)",
    state = "on(\"self_state\", function(e) ... end)", cluster_state = "on(\"self_state\", function(e) ... end)",
    partition = "on(\"net_rule_added\", function(e) ... end)", slot_moved = "on(\"slots_moved\", function(e) ... end)",
  },
  global = {
    partition = cuts, split = cuts, disconnect = cuts, network_split = cuts, netsplit = cuts, block = closes, split_brain = cuts, sever = cuts,
    reconnect = "heal()", unpartition = "heal()", rejoin = "heal()", connect = "heal(), or c.NODE:connect()", repair = "heal()", restore = "heal()",
    pause = "wait \"5s\"", delay = "wait \"5s\", or link(c.NODE, c.OTHER, { latency = \"80ms\" })", advance = "wait \"5s\"",
    sleep_ms = "wait \"5s\"", run = "wait \"5s\"", tick = "wait \"5s\"", wait_for = waits, waituntil = waits, eventually = waits, poll = waits,
    log = "say \"hello\"", echo = "say \"hello\"", printf = "say(\"%d nodes\", 3)", puts = "say \"hello\"", info = "say \"hello\"", write = "say \"hello\"",
    comment = "say \"hello\"", check = checks, test = checks,
    verify = checks, require_that = checks, masters = "c:primaries()", slaves = "c:replicas()",
    primaries = "c:primaries()", replicas = "c:replicas()", nodes = "c.nodes", kill = dies, stop = dies, shutdown = dies, crash = dies,
    restart = "c.NODE:restart()", failover = "c.NODE:failover()", time = "now()", clock = "now()", timer = "every(\"1s\", function() ... end)",
    after = "at(\"10s\", function() ... end)", schedule = "at(\"10s\", function() ... end)", random = "math.random(6)", latency = "link(c.NODE, c.OTHER, { latency = \"80ms\" })",
    slot = "slot_of(\"foo\")", keyslot = "slot_of(\"foo\")", hash_slot = "slot_of(\"foo\")", crc16 = "hash_of(\"foo\")", create_cluster = "cluster { primaries = 3, replicas = 1 }",
    new_cluster = "cluster { primaries = 3, replicas = 1 }", workload = connected, set = "c:set(\"foo\", 1)", get = "c:get \"foo\"",
    reshard = moves, rebalance = "c:rebalance()", add_node = "c:add_node()", thread = "spawn(function() ... end)", go = "spawn(function() ... end)",
    close_port = closes, iptables = closes, network_policy = closes, security_group = closes, block_port = closes, drop = closes, port = closes,
    n1 = "c.n1, after local c = cluster { primaries = 3 }", c = "local c = cluster { primaries = 3, replicas = 1 }",
  },
}

---Returns the end of an error message about an unknown name: an example of the correct call, or else the nearest valid names. An option is suggested only if it is among `names`.
---@param kind string
---@param word any
---@param names string[]
---@return string
function suggestions.hint(kind, word, names)
  local guess = type(word) == "string" and word:lower()
  local is_method = kind == "node" or kind == "cluster" or kind == "client"
  if guess and is_method and not instead[kind][guess] and not core.nearest(word, names) then
    guess = #guess > 3 and core.nearest(guess, tables.names_of(instead[kind])) -- a misspelt guess, such as "crsh"
  end
  local example = guess and instead[kind][guess]
  local option = example and example:match "^([%w_]+) = "
  local is_valid = example and not option
  for _, name in ipairs(names) do is_valid = is_valid or name == option end
  return is_valid and "; write " .. example or errors.hint(word, names)
end

return suggestions
