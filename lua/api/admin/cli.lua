-- This module has the code that all subcommands of redis-cli --cluster share (docs/protocol.md §9.9 to §9.14). Like redis-cli, it loads the cluster
-- through one node, keeps a connection to each node, sends the same commands in the same order, and prints the same text.
local core = require "core"
local duration, errors, object = require "base.duration", require "base.errors", require "base.object"
local resp, tables = require "base.resp", require "base.tables"
local credentials, machines, registry = require "hosts.credentials", require "hosts.machines", require "hosts.registry"
local operation = require "admin.operation"
local format, put, cluster_methods = string.format, operation.put, registry.Cluster.methods

local admin = {}
local REPLY_TIMEOUT = 600 * duration.SECOND -- redis-cli has no timeout

---@param state table
---@param node Node
---@return string address as it was typed, if it was
function admin.address(state, node) return state.console and state.console.addresses[node] or node.ip .. ":" .. node.port end

---Connects to a node, and returns a `member` table like that of redis-cli: the node, its connection, and what it reports about itself.
---@param state table
---@param node Node
---@return table member
function admin.connect(state, node)
  local host, login = registry.node_hosts[node], state.login -- host is nil if the user has typed an address that no node has
  if not state.console then machines.await_boot(node) end
  local conn = host and core.connect(host, nil, not state.console)
  state.conns[#state.conns + 1] = conn
  if login == nil then login = credentials.of(node, "admin") end
  return { node = node, conn = conn, address = admin.address(state, node), id = "", flags = "", slots = 0, ranges = {}, migrating = {},
    importing = {}, replicas = 0, login = login }
end

---@param state table
---@param member table
---@param err string
function admin.print_error(state, member, err) operation.put_error(state, "Node %s replied with error:\n%s", member.address, err) end

---Ends the operation because a command has failed, without printing.
---@param member table
---@param err string?
---@param command string
function admin.stop(member, err, command) operation.stop(resp.describe_error(member.node.name or member.address, err, command)) end

---@param state table
---@param member table
function admin.print_refusal(state, member)
  if state.console then state.console.print_refusal(member)
  else put(state, "Could not connect to Redis at %s: Connection refused\n", member.address) end
end

---Sends AUTH. Returns nil, or the status of the call if the node did not reply.
---@param state table
---@param member table
---@param limit integer
---@return string?
local function log_in(state, member, limit)
  local status, reply = core.call(limit, credentials.auth_line(member.login), nil, member.conn)
  if status ~= "done" and status ~= "error" then return status end
  member.login = nil
  if status == "done" or not state.login then return nil end -- an error reply to AUTH is ignored, unless the operation was given a user or password
  admin.print_error(state, member, reply)
  admin.stop(member, reply, format("AUTH as user %s; check the options user and password, or omit them", state.login.user or "default"))
end

---@param state table
---@param member table
---@param line string
---@param timeout integer?
---@return any reply
---@return string? error
---@return boolean? unreachable
function admin.ask(state, member, line, timeout)
  if state.paused then operation.await_resume(state) end
  if state.dies_after and state.sent >= state.dies_after then operation.kill(state) end
  if state.over then error({ failure = state.err }, 0) end
  if state.unseen ~= "" then operation.flush(state) end
  if not member.conn then return nil, resp.failures.refused, true end
  if member.has_timed_out then return nil, resp.failures.timeout, true end -- a timeout closes the connection
  state.sent = state.sent + 1
  local status, reply = member.login and log_in(state, member, timeout or REPLY_TIMEOUT), ""
  if not status and not state.over then status, reply = core.call(timeout or REPLY_TIMEOUT, line, nil, member.conn) end
  if state.over then error({ failure = state.err }, 0) end
  if status == "done" then return reply end
  if status == "error" and reply:find "^NOPERM" and not state.console then -- outside the terminal, an ACL error ends the whole operation
    admin.print_error(state, member, reply)
    admin.stop(member, reply, line:match "^CLUSTER %S+" or line:match "^%S+") -- the arguments of MIGRATE can have a password
  end
  if status == "error" then return nil, reply end
  member.has_timed_out = status == "late"
  return nil, member.has_timed_out and resp.failures.timeout or resp.failures[status], true
end

---Sends a command to a node and returns the reply. If the command fails, it prints the error and ends the operation.
---@param state table
---@param member table
---@param line string
---@return any reply
function admin.try(state, member, line)
  local reply, err = admin.ask(state, member, line)
  if reply ~= nil then return reply end
  admin.print_error(state, member, err or "nothing")
  admin.stop(member, err, errors.shortened(line, 60))
end

---Parses a line of CLUSTER NODES into `member`, the table that describes one node.
---@param member table
---@param line string
function admin.parse_member(member, line)
  local id, flags, primary, epoch, rest = line:match "^(%S+) %S+ (%S+) (%S+) %S+ %S+ (%S+) %S+ ?(.*)$"
  member.id, member.epoch, member.flags = id, epoch, flags:gsub("myself,", "")
  member.is_replica = flags:find("slave", 1, true) ~= nil
  member.follows = member.is_replica and primary or nil
  member.slots, member.ranges, member.migrating, member.importing = 0, {}, {}, {}
  for word in rest:gmatch "%S+" do
    local low, high = word:match "^(%d+)-?(%d*)$"
    if low then
      local range = { math.tointeger(low), math.tointeger(high ~= "" and high or low) }
      member.ranges[#member.ranges + 1], member.slots = range, member.slots + range[2] - range[1] + 1
    else
      local slot, arrow, peer = word:match "^%[(%d+)-([<>])-(%x+)%]$"
      local marks = arrow == "<" and member.importing or member.migrating
      marks[#marks + 1] = { slot = math.tointeger(slot), id = peer }
    end
  end
end

---Sends CLUSTER NODES to a node, and stores in `member` what the line with the flag myself says.
---@param state table
---@param member table
---@return string? nodes
---@return string? error
---@return boolean? unreachable
function admin.load_member(state, member)
  local text, err, unreachable = admin.ask(state, member, "CLUSTER NODES")
  if not text then return nil, err, unreachable end
  for _, line in ipairs(core.lines_with(text, "myself")) do
    admin.parse_member(member, line)
    member.bus_port = line:match "@(%d+)"
  end
  return text
end

local function node_at(ip, port)
  for host = 0, registry.host_count - 1 do
    local machine = registry.by_host[host]
    if machine.ip == ip and tostring(machine.port or "") == port then return machine end
  end
  local host = core.parse_ip(ip) == "name" and core.look_up(ip, tonumber(port))
  return host and registry.by_host[host] or registry.published[ip .. ":" .. port]
end

-- Connects to the node of a CLUSTER NODES line and adds it to state.members, unless it is unreachable or flagged as failing.
-- It does not wait again for a replica that an operation has found unreachable (state.silent_replicas).
local function load_peer(state, line)
  local ip, port, flags = line:match "^%S+ ([^@%s]*):(%d+)@%S* (%S+)"
  local node = node_at(ip, port)
  local ok, failure = false, nil
  if node and not (state.silent_replicas and state.silent_replicas[node]) then
    local member = admin.connect(state, node)
    if core.parse_ip(ip) == "name" then member.address = ip .. ":" .. port end
    local _, err, unreachable = admin.load_member(state, member)
    failure = err and resp.describe_error(node.name, err, "CLUSTER NODES")
    if unreachable then admin.print_refusal(state, member)
    elseif err then put(state, "[ERR] Unable to load info for node %s\n", member.address) end
    ok = not err and not (flags:find "noaddr" or (flags .. ","):find "fail,")
    if ok then state.members[#state.members + 1] = member end
  end
  if ok then return end
  state.skipped[#state.skipped + 1] = { node = node, address = ip .. ":" .. port, failure = failure }
  admin.parse_member(state.skipped[#state.skipped], line)
  if not flags:find "slave" then state.unreachable = state.unreachable + 1 end
end

---@param state table
---@param id string
---@return table?
function admin.member_with(state, id)
  return tables.find(state.members, function(member) return member.id == id end)
end

---Discovers the cluster as redis-cli does: connects to every node in the CLUSTER NODES of `member`, and fills state.members.
---@param state table
---@param member table
function admin.load_from(state, member)
  state.members, state.skipped, state.unreachable, state.problems = { member }, {}, 0, {}
  local _, err, unreachable = admin.ask(state, member, "INFO")
  if unreachable then admin.print_refusal(state, member)
  elseif err then operation.put_error(state, "[ERR] Node %s %s", member.address, err) end
  if err then admin.stop(member, err, "INFO") end
  local text, why = admin.load_member(state, member)
  if not text then
    operation.put_error(state, "[ERR] Node %s did not reply to CLUSTER NODES", member.address)
    admin.stop(member, why, "CLUSTER NODES")
  end
  ---@cast text string
  for line in text:gmatch "[^\n]+" do
    if not line:find("myself", 1, true) then load_peer(state, line) end
  end
  for _, each in ipairs(state.members) do
    local primary = each.follows and admin.member_with(state, each.follows)
    if primary then primary.replicas = primary.replicas + 1
    elseif each.follows then
      put(state, "*** WARNING: %s claims to be slave of unknown node ID %s.\n", each.address, each.follows)
    end
  end
end

---@param nodes Node[]
---@param except Node?
---@return Node?
function admin.first_running(nodes, except)
  return tables.find(nodes, function(each) return each ~= except and each:status() == "running" end)
end

---Discovers the cluster, starting from the first of `nodes` that is running, and connects to all of its nodes.
---@param state table
---@param nodes Node[]
---@param except Node?
function admin.load(state, nodes, except)
  local through = admin.first_running(nodes, except)
  if not through then operation.abort(state, "Could not connect to Redis: no node is running") end
  admin.load_from(state, admin.connect(state, through))
end

---@param state table
---@return table[]
function admin.primaries(state)
  return tables.filter(state.members, function(member) return not member.is_replica end)
end

---@param ranges integer[][]
---@return string
function admin.ranges_text(ranges)
  return table.concat(tables.map(ranges, function(range) return format(range[1] == range[2] and "[%d]" or "[%d-%d]", range[1], range[2]) end), ",")
end

---@param member table
---@param indent integer?
---@return string
function admin.member_text(member, indent)
  local spaces = (" "):rep(indent or 0)
  local text = format("%s%s: %s %s\n%s   slots:%s (%d slots) %s", spaces, member.is_replica and "S" or "M", member.id, member.address, spaces,
    admin.ranges_text(member.ranges), member.slots, member.flags)
  if member.follows then return format("%s\n%s   replicates %s\n", text, spaces, member.follows) end
  if member.replicas > 0 then return format("%s\n%s   %d additional replica(s)\n", text, spaces, member.replicas) end
  return text .. "\n"
end

---Prints the keys, slots and replicas of each primary.
---@param state table
---@return table
function admin.info(state)
  local primaries, sum = {}, 0
  for i, member in ipairs(admin.primaries(state)) do
    local keys = admin.try(state, member, "DBSIZE")
    put(state, "%s (%s...) -> %d keys | %d slots | %d slaves.\n", member.address, member.id:sub(1, 8), keys, member.slots, member.replicas)
    primaries[i], sum = { node = member.node, keys = keys, slots = member.slots, replicas = member.replicas }, sum + keys
  end
  put(state, "[OK] %d keys in %d masters.\n%.2f keys per slot on average.\n", sum, #primaries, sum / 16384)
  return object.strict({ keys = sum, primaries = primaries }, "the result of info")
end

---Whether all nodes to which the tool is connected report the same slot owners.
---@param state table
---@return boolean
function admin.agree(state)
  if #state.members == 1 then return true end
  local first
  for _, member in ipairs(state.members) do
    local text = admin.ask(state, member, "CLUSTER NODES")
    local signature, owners = core.signature(text or "")
    if owners == 0 then return false end
    first = first or signature
    if signature ~= first then return false end
  end
  return true
end

local function print_open(state, member, marks, word, open)
  if #marks == 0 then return end
  local slots = {}
  for i, mark in ipairs(marks) do slots[i], open[mark.slot] = mark.slot, true end
  operation.problem(state, "[WARNING] Node %s has slots in %s state %s.", member.address, word, table.concat(slots, ","))
end

---@param state table
---@return table by_slot
function admin.owners(state)
  local owner = {}
  for _, member in ipairs(state.members) do
    for _, range in ipairs(member.ranges) do
      for slot = range[1], range[2] do owner[slot] = owner[slot] or member end
    end
  end
  return owner
end

local function covers_all_slots(state)
  local last_of = {} -- for the slot ranges that the nodes claim: first slot -> last slot of the longest range that begins there
  for _, member in ipairs(state.members) do
    for _, range in ipairs(member.ranges) do last_of[range[1]] = math.max(range[2], last_of[range[1]] or 0) end
  end
  local covered = 0
  for _, first in ipairs(tables.sorted_keys(last_of)) do
    if first > covered then return false end
    covered = math.max(covered, last_of[first] + 1)
  end
  return covered == 16384
end

-- Calls `repair` for each open slot, until one call fails. That failure is returned instead of raised, so that --cluster check can continue.
local function repair_open(state, slots, repair)
  for _, slot in ipairs(slots) do
    local ok, failure = pcall(repair, state, slot)
    if not ok then
      if state.over or type(failure) ~= "table" or failure.exits then error(failure, 0) end
      return failure
    end
  end
end

---Performs redis-cli --cluster check. Under --cluster fix, `repair` has the functions that repair open slots and uncovered slots.
---@param state table
---@param quiet boolean?
---@param repair table?
---@return boolean ok
---@return integer open_slots
function admin.check(state, quiet, repair)
  if not quiet then operation.section(state, "check") end
  put(state, ">>> Performing Cluster Check (using node %s)\n", state.members[1].address)
  if not quiet then
    for _, member in ipairs(state.members) do put(state, admin.member_text(member)) end
    operation.section(state, "plain")
  end
  if admin.agree(state) then put(state, "[OK] All nodes agree about slots configuration.\n")
  else operation.problem(state, "[ERR] Nodes don't agree about configuration!") end
  put(state, ">>> Check for open slots...\n")
  local open = {}
  for _, member in ipairs(state.members) do
    print_open(state, member, member.migrating, "migrating", open)
    print_open(state, member, member.importing, "importing", open)
  end
  open = tables.sorted_keys(open)
  if #open > 0 then put(state, "[WARNING] The following slots are open: %s.\n", table.concat(open, ",")) end
  local failure = repair and repair_open(state, open, repair.open_slot)
  put(state, ">>> Check slots coverage...\n")
  if covers_all_slots(state) then put(state, "[OK] All 16384 slots covered.\n")
  else
    operation.problem(state, "[ERR] Not all 16384 slots are covered by nodes.")
    put(state, "\n")
    if repair then repair.holes(state, admin.owners(state)) end
  end
  if failure then error(failure, 0) end
  return #state.problems == 0, #open
end

-- Ends an operation because --cluster check has found problems. The cause is a primary with slots that has not replied, or else the first problem.
---@param state table
---@param what string? such as "resharding"
local function stop_unhealthy(state, what)
  local absent = tables.find(state.skipped, function(each) return each.failure and each.slots > 0 end)
  local cause = absent and absent.failure or state.problems[1]:gsub("^%[%u+%] ", ""):gsub("[.!]$", ""):gsub("^No", "no")
  for _, member in ipairs(state.members) do
    local prefix = format("node %s ", member.address)
    if cause:sub(1, #prefix) == prefix then cause = format("%s %s", member.node, cause:sub(#prefix + 1)) end
  end
  operation.stop(what and format("%s; fix your cluster problems before %s", cause, what) or cause)
end

---Discovers the cluster and runs --cluster check. Retries for 10 s while the nodes disagree, and keeps the output of the last attempt.
---@param state table
---@param nodes Node[]
---@param what string?
---@param quiet boolean?
---@param except Node?
function admin.load_healthy(state, nodes, what, quiet, except)
  local start = core.now()
  while true do
    local printed = #state.printed
    admin.load(state, nodes, except)
    if admin.check(state, quiet) then return end
    local waits = #state.problems == 1 and state.problems[1]:find "agree" and core.now() - start < 10 * duration.SECOND
    if not waits then
      if what then put(state, "*** Please fix your cluster problems before %s\n", what) end
      stop_unhealthy(state, what)
    end
    for i = #state.printed, printed + 1, -1 do state.printed[i] = nil end
    operation.disconnect(state)
    core.sleep(duration.SECOND)
  end
end

---@param self Cluster
---@param options OperationOptions?
---@return boolean|Operation healthy
---@return string[]? problems
---@return string? output
function cluster_methods.check(self, options)
  local nodes = registry.nodes_of(self, "check")
  options = operation.check_options(options or {}, {}, "check")
  local healthy, err, text = operation.run("check", options, function(state)
    admin.load(state, nodes)
    admin.info(state)
    return admin.check(state) or false, state.problems
  end, true)
  if options.background then return healthy end
  if healthy == nil then return false, { err }, text end
  return healthy, err, text
end

---@param self Cluster
---@param options OperationOptions?
---@return InfoResult|Operation|nil result
---@return string? error
---@return string? output
function cluster_methods.info(self, options)
  local nodes = registry.nodes_of(self, "info")
  options = operation.check_options(options or {}, {}, "info")
  return operation.run("info", options, function(state)
    admin.load(state, nodes)
    return admin.info(state)
  end, true)
end

return admin
