-- The verbs of the command SLOTSCOPE (docs/reference/slotscope-command.md); lua/host/script_control.c calls them.
local core = require "core"
local duration, errors, tables = require "base.duration", require "base.errors", require "base.tables"
local servers, registry = require "hosts.nodes", require "hosts.registry"
local faults, narration = require "faults", require "narration"
local health, operations = require "control.health", require "control.operations"
local selection, client_faults = require "control.selection", require "control.client_faults"
local fail, shown, format, host_of = errors.fail, errors.shown, string.format, registry.node_hosts

local verbs = {}
local VERBS = {} -- in the order of HELP
local by_name = {}

-- `most` limits the words behind the name; `run` gets them and the ticket, and returns what verbs.run does.
local function define(name, syntax, summary, least, most, run)
  local verb = { usage = name .. (syntax ~= "" and " " .. syntax or ""), summary = summary, least = least, most = most, run = run }
  VERBS[#VERBS + 1], by_name[name] = verb, verb
end
local ANY = math.huge

local function expect_end(words)
  if words[words.at] then fail("unexpected argument %s; see SLOTSCOPE HELP", shown(words[words.at])) end
end

local function read_node(words, what)
  local nodes = selection.read_one(words)
  if #nodes ~= 1 or not registry.is_node(nodes[1]) then fail("%s takes one node, not %d", what, #tables.filter(nodes, registry.is_node)) end
  return nodes[1]
end

local function integer_of(word) return word:find "^%-?%d+$" and math.tointeger(tonumber(word)) or nil end

local function duration_of(word, what)
  if word:find "^[%d.]+$" and tonumber(word) ~= 0 then fail("%s: %s has no unit; write %sms or %ss", what, word, word, word) end
  return tonumber(word) == 0 and 0 or duration.to_ns(word, what)
end

-- Processes --

-- `skips` has the states to which the verb does not apply.
local function for_each_node(name, summary, skips, act)
  define(name, "<node> [<node> ...]", summary, 1, ANY, function(words)
    for _, node in ipairs(selection.read_all(words, { skips = skips })) do act(node) end
  end)
end

local function restart(node, options)
  health.terminating[node] = nil
  node:restart(options)
end

for_each_node("KILL", "Crash the processes, like kill -9.", { dead = true }, function(node) node:kill() end)
for_each_node("TERMINATE", "Send SIGTERM: the processes wait for their replicas, save and exit.", { dead = true, frozen = true }, function(node)
  node:terminate()
  health.terminating[node] = true
end)
for_each_node("RESTART", "Start the processes again from the files on their disks.", {}, restart)
for_each_node("FREEZE", "Stop the processes, like SIGSTOP.", { dead = true, frozen = true }, function(node) node:freeze() end)
for_each_node("THAW", "Resume frozen processes.", { dead = true, running = true }, function(node) node:thaw() end)
for_each_node("POWEROFF", "Cut the power of the machines: their connections fall silent.", { dead = true }, function(node) node:power_off() end)
for_each_node("POWERON", "Start the machines and their processes.", { running = true, frozen = true }, function(node)
  if node:status() == "running" or node:status() == "frozen" then fail("%s cannot be powered on: it is %s", node.name, node:status()) end
  restart(node)
end)

-- The network --

define("CUT", "<node> [<node> ...]", "Partition these nodes from the others. Real clients still reach every node.", 1, ANY, function(words)
  faults.isolate(selection.read_all(words, { accepts_clients = true }))
end)

define("LATENCY", "<node> [<node> ...] <duration>", "Delay each reply of the nodes to real clients, as in 200ms; 0 ends it.", 2, ANY, function(words)
  local delay = duration_of(table.remove(words), "LATENCY")
  for _, node in ipairs(selection.read_all(words)) do client_faults.set_latency(node, delay) end
end)

define("LOSEREPLY", "<node> [<node> ...] [COUNT <n>]", "Execute the next command on keys, but reset the connection instead of replying.", 1, ANY,
  function(words)
    local count = 1
    if #words > 3 and words[#words - 1]:lower() == "count" then
      local word = table.remove(words)
      count = integer_of(word) or -1
      if count < 0 or count > 1000000 then fail("COUNT must be a number from 0 to 1000000, not %s", shown(word)) end
      table.remove(words)
    end
    for _, node in ipairs(selection.read_all(words)) do client_faults.lose_replies(node, count) end
  end)

define("HEAL", "", "End all partitions, latencies and pending lost replies.", 0, 0, function()
  client_faults.heal()
  faults.heal()
end)

-- Operations: the reply comes when they have ended --

local RESULTS_KEPT = 1000 -- a client that has gone does not fetch its result
local results, last_ticket = {}, 0 -- ticket -> false while the task runs, then true or the error

local function begin_task(work, ...)
  local ticket = last_ticket + 1
  last_ticket, results[ticket], results[ticket - RESULTS_KEPT] = ticket, false, nil
  core.spawn(true, function(...)
    local ok, err = pcall(work, ...)
    results[ticket] = ok or tostring(err)
  end, ...)
  return ticket
end

local function result_of(ticket)
  local result = results[ticket]
  if result == false then return ticket end
  results[ticket] = nil
  if result ~= true then fail("%s", result or "the result of the operation is no longer known") end
end

define("FAILOVER", "<node> [FORCE|TAKEOVER]", "Promote this replica, or a replica of this primary. Replies when it is promoted.", 1, ANY,
  function(words, ticket)
    if ticket then return result_of(ticket) end
    local node = read_node(words, "FAILOVER")
    local mode = selection.keyword(words, "force", "takeover")
    expect_end(words)
    local replica = operations.successor(node) or fail("%s has no running replica that could be promoted", node.name)
    if not selection.is_running(replica) then fail("%s cannot be promoted: it is %s", replica.name, replica:status()) end
    return begin_task(operations.failover, replica, mode)
  end)

local function read_slots(words)
  local kind = words[words.at + 1] and selection.keyword(words, "key", "slot", "slots")
  local word = selection.word(words, "RESHARD expects a key")
  if not kind or kind == "key" then return core.slot_of(word), (core.slot_of(word)) end
  local low, high = word:match "^(%d+)%-(%d+)$"
  local first, last = selection.slot_number(low or word), selection.slot_number(high or word)
  if first > last then fail("the range %s is empty; write %d-%d", word, last, first) end
  return first, last
end

local function next_primary(owner)
  local others = tables.filter(selection.primaries(), function(node) return node ~= owner and selection.is_running(node) end)
  return tables.find(others, function(node) return host_of[node] > host_of[owner] end) or others[1]
    or fail("there is no other running primary to move slots to")
end

define("RESHARD", "<key>|SLOTS <first>[-<last>] [TO <node>]", "Move the slots to another primary. Replies when they have moved.", 1, ANY,
  function(words, ticket)
    if ticket then return result_of(ticket) end
    local first, last = read_slots(words)
    local owner = selection.required_owner(first)
    if not selection.in_cluster(owner) then fail("%s has no slots: it runs without cluster mode", owner.name) end
    local to = selection.keyword(words, "to") and read_node(words, "RESHARD ... TO")
    expect_end(words)
    to = to or next_primary(owner)
    for _, node in ipairs { owner, to } do
      if not selection.is_running(node) then fail("%s is %s; restart or thaw it, or send SLOTSCOPE WAIT HEALED first", node.name, node:status()) end
    end
    if to:role() ~= "primary" then fail("%s is a replica; slots can only move to a primary", to.name) end
    if health.operations[1] then fail("a %s is in progress; send SLOTSCOPE WAIT HEALED first", health.operations[1]) end
    return begin_task(operations.reshard, first, last, to)
  end)

-- The ticket is the time at which the request came, plus 1.
define("WAIT", "HEALED [<timeout>]", "Reply when every slot is served, the running nodes agree and their replicas are in sync.", 1, 2,
  function(words, ticket)
    if not selection.keyword(words, "healed") then fail("expected SLOTSCOPE WAIT HEALED [<timeout>], not WAIT %s", shown(words[words.at])) end
    local limit = words[words.at] and duration_of(words[words.at], "WAIT HEALED") or 30 * duration.SECOND + 4 * (health.node_timeout() or 0)
    local problem = health.problem()
    if not problem then return nil end
    ticket = ticket or core.now() + 1
    if core.now() + 1 - ticket < limit then return ticket end
    return fail("not healed after %s: %s", duration.format(limit), problem)
  end)

-- Nodes and their files --

define("ADDNODE", "[<port>] [<directive> ...]", "Start an empty node, with these lines as its redis.conf.", 0, 256, function(words)
  local port = words[2] and integer_of(words[2])
  local lines = { table.unpack(words, port and 3 or 2) }
  servers.node { real_port = port, conf = #lines > 0 and table.concat(lines, "\n") .. "\n" or "" }
end)

define("REPLACE", "<node> <redis.conf>", "Start a new node in its place, with an empty disk and this configuration.", 2, ANY, function(words)
  local conf = table.remove(words)
  local node = read_node(words, "REPLACE")
  expect_end(words)
  restart(node, { wipe = true, conf = conf })
end)

define("PID", "<number>", "Give the next node that starts this process ID.", 1, 1, function(words)
  local pid = integer_of(words[2])
  if not pid or pid < 1 or pid > 0x7FFFFFFF then fail("SLOTSCOPE pid takes one positive number") end
  core.next_pid(pid)
end)

define("NODES", "[<node> ...]", "List name, port and status of these nodes, or of all.", 0, ANY, function(words)
  return tables.map(words[2] and selection.read_all(words) or selection.nodes(), function(node)
    local status = node:status()
    return format("%s %d %s", node.name, node.port, (status == "running" or status == "frozen") and status or "dead")
  end)
end)

local function define_file(name, summary, method)
  define(name, "<node>", summary, 1, ANY, function(words)
    local ok, node = pcall(read_node, words, name)
    if not ok then fail("SLOTSCOPE %s takes the name of one node: %s", name, node) end
    expect_end(words)
    return node[method](node) or ""
  end)
end
define_file("LOG", "Return the log of the node.", "log")
define_file("NODESCONF", "Return the nodes.conf on its disk.", "conf")

define("SAY", "<text>", "Add a remark to the output and the trace. Quote a text of several words.", 1, 1, function(words)
  narration.say("%s", words[2])
end)

define("HELP", "", "Print this help.", 0, 0, function()
  local lines = { "SLOTSCOPE <verb> [<arg> ...]. Verbs are:" }
  for _, verb in ipairs(VERBS) do table.move({ verb.usage, "    " .. verb.summary }, 1, 2, #lines + 1, lines) end
  table.move({ "A <node> is one of:", "    a name (n2), a port (7001) or an address (127.0.0.1:7001)",
    "    PRIMARY, REPLICA, PRIMARIES or REPLICAS, optionally with OF <key>, OF SLOT <number> or OF <name>",
    "    ALL, RUNNING, FROZEN or DEAD" }, 1, 4, #lines + 1, lines)
  return lines, true
end)

---Carries out a request. The result is nil for OK, a text, a list of texts (with true: of status lines), or a ticket,
---with which the request is to be repeated later. A refusal is an error.
---@param words Words without SLOTSCOPE
---@param ticket integer?
---@return string|string[]|integer|nil
---@return boolean?
function verbs.run(words, ticket)
  local name = (words[1] or ""):upper()
  local verb = by_name[name]
  if not verb then
    local near = words[1] and core.nearest(name, tables.names_of(by_name))
    fail("expected SLOTSCOPE KILL, TERMINATE or another verb%s; %sSLOTSCOPE HELP lists them", words[1] and ", not " .. shown(words[1]) or "",
      near and "did you mean " .. near .. "? " or "")
  end
  if #words - 1 < verb.least or #words - 1 > verb.most then
    fail("wrong number of arguments; write SLOTSCOPE %s%s", verb.usage,
      verb.usage:find "<node>" and ", with a node such as " .. selection.EXAMPLES or name == "SAY" and ", and quote the text" or "")
  end
  words.at = 2
  return verb.run(words, ticket)
end

return verbs
