-- The verbs of the command SLOTSCOPE (docs/reference/slotscope-command.md); lua/host/script_control.c calls them.
local core = require "core"
local duration, errors, tables = require "base.duration", require "base.errors", require "base.tables"
local servers, registry = require "hosts.nodes", require "hosts.registry"
local faults, narration = require "faults", require "narration"
local health, operations = require "control.health", require "control.operations"
local selection, client_faults = require "control.selection", require "control.client_faults"
local fail, shown, format, host_of = errors.fail, errors.shown, string.format, registry.node_hosts

local verbs = {}
local NODES = "<node> [<node> ...]"
local in_order, by_name = {}, {}

-- Registers a subcommand of SLOTSCOPE: { name, syntax, summary }. `least` (default 0) and `most` limit the number of
-- its arguments. `run(words, ticket)` executes it, and returns the reply.
local function define(verb)
  verb.usage = verb[1] .. (verb[2] ~= "" and " " .. verb[2] or "")
  in_order[#in_order + 1], by_name[verb[1]] = verb, verb
end

-- Functions that parse the arguments of a verb --

local function expect_end(words)
  if words[words.at] then fail("unexpected argument %s; see SLOTSCOPE HELP", shown(words[words.at])) end
end

local function read_node(words, what)
  local nodes = tables.filter(selection.read_one(words), registry.is_node)
  return #nodes == 1 and nodes[1] or fail("%s takes one node, not %d", what, #nodes)
end

local function integer_of(word) return word:find "^%-?%d+$" and math.tointeger(tonumber(word)) or nil end

local function duration_of(word, what)
  if tonumber(word) == 0 then return 0 end
  if word:find "^[%d.]+$" then fail("%s: %s has no unit; write %sms or %ss", what, word, word, word) end
  return duration.to_ns(word, what)
end

-- Verbs that act on the process of a node --

local DEAD, STOPPED = { dead = true }, { dead = true, frozen = true }
local NOT_FROZEN, UP = { dead = true, running = true }, { running = true, frozen = true }

-- Defines a verb that applies `act` to each selected node. `skips` has the process states to which the verb does not
-- apply.
local function for_each_node(name, skips, act, summary)
  define { name, NODES, summary, least = 1, run = function(words)
    for _, node in ipairs(selection.read_all(words, { skips = skips })) do act(node) end
  end }
end

local function terminate(node)
  node:terminate()
  health.terminating[node] = true
end

local function restart(node, options)
  health.terminating[node] = nil
  node:restart(options)
end

local function power_on(node)
  if UP[node:status()] then fail("%s cannot be powered on: it is %s", node.name, node:status()) end
  restart(node)
end

local methods = registry.Node.methods
for_each_node("KILL", DEAD, methods.kill, "Crash the processes, like kill -9.")
for_each_node("TERMINATE", STOPPED, terminate, "Send SIGTERM: the processes wait for their replicas, save and exit.")
for_each_node("RESTART", {}, restart, "Start the processes again from the files on their disks.")
for_each_node("FREEZE", STOPPED, methods.freeze, "Stop the processes, like SIGSTOP.")
for_each_node("THAW", NOT_FROZEN, methods.thaw, "Resume frozen processes.")
for_each_node("POWEROFF", DEAD, methods.power_off, "Cut the power of the machines: their connections fall silent.")
for_each_node("POWERON", UP, power_on, "Start the machines and their processes.")

-- Verbs that cause and heal network faults --

define { "CUT", NODES, "Partition these nodes from the others. Real clients still reach every node.", least = 1,
  run = function(words) faults.isolate(selection.read_all(words, { accepts_clients = true })) end }

define { "LATENCY", NODES .. " <duration>", "Delay each reply to real clients, as in 200ms; 0 ends it.", least = 2,
  run = function(words)
    local delay = duration_of(table.remove(words), "LATENCY")
    for _, node in ipairs(selection.read_all(words)) do client_faults.set_latency(node, delay) end
  end }

local function take_count(words)
  if #words < 4 or words[#words - 1]:lower() ~= "count" then return 1 end
  local word = table.remove(words)
  local count = integer_of(word) or -1
  if count < 0 or count > 1000000 then fail("COUNT must be a number from 0 to 1000000, not %s", shown(word)) end
  table.remove(words)
  return count
end

define { "LOSEREPLY", NODES .. " [COUNT <n>]",
  "Execute the next command on keys, but reset the connection instead of replying.", least = 1,
  run = function(words)
    local count = take_count(words)
    for _, node in ipairs(selection.read_all(words)) do client_faults.lose_replies(node, count) end
  end }

define { "HEAL", "", "End all partitions, latencies and pending lost replies.", most = 0, run = function()
  client_faults.heal()
  faults.heal()
end }

-- Verbs that start a long operation, and reply only when it has ended --

local RESULTS_KEPT = 1000 -- results of older SLOTSCOPE operations are dropped, because a client that has disconnected never fetches its result
local results, last_ticket = {}, 0 -- number of an operation -> false while it runs, then true or its error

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

local function require_running(node)
  if selection.is_running(node) then return end
  fail("%s is %s; restart or thaw it, or send SLOTSCOPE WAIT HEALED first", node.name, node:status())
end

define { "FAILOVER", "<node> [FORCE|TAKEOVER]",
  "Promote this replica, or a replica of this primary. Replies when it is promoted.", least = 1,
  run = function(words, ticket)
    if ticket then return result_of(ticket) end
    local node = read_node(words, "FAILOVER")
    local mode = selection.keyword(words, "force", "takeover")
    expect_end(words)
    local replica = operations.successor(node) or fail("%s has no running replica that could be promoted", node.name)
    require_running(replica)
    return begin_task(operations.failover, replica, mode)
  end }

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
  local others = tables.filter(selection.primaries(), selection.is_running)
  tables.remove(others, owner)
  return tables.find(others, function(node) return host_of[node] > host_of[owner] end) or others[1]
    or fail("there is no other running primary to move slots to")
end

define { "RESHARD", "<key>|SLOTS <first>[-<last>] [TO <node>]",
  "Move the slots to another primary. Replies when they have moved.", least = 1,
  run = function(words, ticket)
    if ticket then return result_of(ticket) end
    local first, last = read_slots(words)
    local owner = selection.required_owner(first)
    if not selection.in_cluster(owner) then fail("%s has no slots: it runs without cluster mode", owner.name) end
    local to = selection.keyword(words, "to") and read_node(words, "RESHARD ... TO")
    expect_end(words)
    to = to or next_primary(owner)
    require_running(owner)
    require_running(to)
    if to:role() ~= "primary" then fail("%s is a replica; slots can only move to a primary", to.name) end
    if health.operations[1] then fail("a %s is in progress; send SLOTSCOPE WAIT HEALED first", health.operations[1]) end
    return begin_task(operations.reshard, first, last, to)
  end }

-- SLOTSCOPE WAIT does not block. Until the cluster has healed, it returns a number (`ticket`: its start time plus 1), and the caller calls it again with that number.
define { "WAIT", "HEALED [<timeout>]",
  "Reply when every slot accepts writes, the running nodes agree and their replicas are in sync.", least = 1, most = 2,
  run = function(words, ticket)
    if not selection.keyword(words, "healed") then
      fail("expected SLOTSCOPE WAIT HEALED [<timeout>], not WAIT %s", shown(words[2]))
    end
    local limit = words[3] and duration_of(words[3], "WAIT HEALED")
      or 30 * duration.SECOND + 4 * (health.node_timeout() or 0)
    local problem = health.problem()
    if not problem then return nil end
    ticket = ticket or core.now() + 1
    if core.now() + 1 - ticket < limit then return ticket end
    return fail("not healed after %s: %s", duration.format(limit), problem)
  end }

-- Verbs for nodes and their files --

define { "ADDNODE", "[<port>] [<directive> ...]", "Start an empty node, with these lines as its redis.conf.",
  most = 256, run = function(words)
    local port = words[2] and integer_of(words[2])
    local lines = { table.unpack(words, port and 3 or 2) }
    servers.node { real_port = port, conf = #lines > 0 and table.concat(lines, "\n") .. "\n" or "" }
  end }

define { "REPLACE", "<node> <redis.conf>", "Start a new node in its place, with an empty disk and this configuration.",
  least = 2, run = function(words)
    local conf = table.remove(words)
    local node = read_node(words, "REPLACE")
    expect_end(words)
    restart(node, { wipe = true, conf = conf })
  end }

define { "PID", "<number>", "Give the next node that starts this process ID.", least = 1, most = 1,
  run = function(words)
    local pid = integer_of(words[2])
    if not pid or pid < 1 or pid > 0x7FFFFFFF then fail("SLOTSCOPE pid takes one positive number") end
    core.next_pid(pid)
  end }

define { "NODES", "[<node> ...]", "List name, port and status of these nodes, or of all.", run = function(words)
  return tables.map(words[2] and selection.read_all(words) or selection.nodes(), function(node)
    return format("%s %d %s", node.name, node.port, UP[node:status()] and node:status() or "dead")
  end)
end }

local function define_file(name, method, summary)
  define { name, "<node>", summary, least = 1, run = function(words)
    local ok, node = pcall(read_node, words, "it")
    if not ok then fail("SLOTSCOPE %s needs the name of one node, or its port, role or key: %s", name, node) end
    expect_end(words)
    return node[method](node) or ""
  end }
end
define_file("LOG", "log", "Return the log of the node.")
define_file("NODESCONF", "conf", "Return the nodes.conf on its disk.")

define { "SAY", "<text>", "Add a remark to the output and the trace.", least = 1, most = 1, advice = "quote the text",
  run = function(words) narration.say("%s", words[2]) end }

local NODE_HELP = {
  "A <node> is one of:",
  "    a name (n2), a port (7001) or an address (127.0.0.1:7001)",
  "    PRIMARY, REPLICA, PRIMARIES or REPLICAS, optionally with OF <key>, OF SLOT <number> or OF <name>",
  "    ALL, RUNNING, FROZEN or DEAD",
}

define { "HELP", "", "Print this help.", most = 0, run = function()
  local lines = { "SLOTSCOPE <verb> [<arg> ...]. Verbs are:" }
  for _, verb in ipairs(in_order) do table.move({ verb.usage, "    " .. verb[3] }, 1, 2, #lines + 1, lines) end
  table.move(NODE_HELP, 1, #NODE_HELP, #lines + 1, lines)
  return lines, true
end }

-- Finding and running the verb of a request --

local function find_verb(word, next_word)
  local name = (word or ""):upper()
  if by_name[name] then return by_name[name] end
  local joined = name .. (next_word or ""):upper() -- so that POWER OFF gets the suggestion POWEROFF
  local near = by_name[joined] and joined or word and core.nearest(name, tables.names_of(by_name))
  return fail("expected SLOTSCOPE KILL, TERMINATE or another verb%s; %sSLOTSCOPE HELP lists them",
    word and ", not " .. shown(word) or "", near and "did you mean " .. near .. "? " or "")
end

---Executes a SLOTSCOPE request, and returns its reply: nil for OK, a string, or a list of strings (and true if they are status lines). An
---integer means "not finished": the caller must call again later with it as `ticket`. A refused request raises an error.
---@param words Words without SLOTSCOPE
---@param ticket integer?
---@return string|string[]|integer|nil
---@return boolean?
function verbs.run(words, ticket)
  local verb, count = find_verb(words[1], words[2]), #words - 1
  if count < (verb.least or 0) or count > (verb.most or count) then
    local advice = verb.advice or verb.usage:find "<node>" and "a node is, for example, " .. selection.EXAMPLES
    fail("wrong number of arguments; write SLOTSCOPE %s%s", verb.usage, advice and "; " .. advice or "")
  end
  words.at = 2
  return verb.run(words, ticket)
end

return verbs
