-- redis-cli --cluster, the parts that all its commands share (protocol.md §9.9 to §9.14): it looks at the cluster through one node, keeps a
-- connection to each, sends the same commands in the same order, and prints the same text.

local manager = {}
;(function() -- names of its own: Lua allows 200 in the whole prelude
local PATIENCE = 600 * S -- for one reply; redis-cli waits for ever

-- Operations -------------------------------------------------------------------------------------------------------------------
-- What one command of redis-cli --cluster has done so far. The handle is for a script that lets it run in the background.

local Operation = { __name = "operation", __metatable = "operation", __tostring = function() return "operation" end }
local operation_methods, states = {}, {}
Operation.__index = function(self, key)
  if operation_methods[key] then return operation_methods[key] end
  if key == "sent" then return states[self].sent end
  if key == "text" then return manager.text(states[self]) end
  if key == "waits_for" then return states[self].waits_for end
  fail("an operation has no %s%s", shown(key), hint(key,
    { "again", "go", "kill", "pause", "sent", "stop_after_step", "text", "wait", "waits_for" }))
end
Operation.__newindex = function(_, key) fail("an operation's %s cannot be set", shown(key)) end

local function hang_up(state)
  for _, conn in ipairs(state.conns) do core.disconnect(conn) end
  state.conns = {}
end
local function die(state)
  if state.over then return end
  state.over, state.wrong, state.waits_for = true, "the operator was killed", ""
  hang_up(state)
end
local function state_of(self, method)
  return self ~= nil and states[self] or fail("call %s with a colon, as in operation:%s()", method, method)
end
function operation_methods.wait(self, limit)
  local state = state_of(self, "wait")
  wait_until(function() return state.over end, limit)
  return state.result, state.wrong, manager.text(state)
end
function operation_methods.kill(self) die(state_of(self, "kill")) end
-- As Ctrl-Z and fg do: no command goes meanwhile.
function operation_methods.pause(self) state_of(self, "pause").paused = true end
function operation_methods.go(self)
  local state = state_of(self, "go")
  state.paused, state.stops = false, false
  manager.tell_step(state)
end
-- It ends the step under way, and then stands until go().
function operation_methods.stop_after_step(self)
  local state = state_of(self, "stop_after_step")
  if state.over then fail("this operation is over") end
  if not state.at then fail("only an operation in steps can stop between them, as c:rolling_restart does; operation:pause() stops any") end
  state.stops = true
  manager.tell_step(state)
end
-- The same once more, in the background: after operation:kill() another operator does what is left.
function operation_methods.again(self)
  local state = state_of(self, "again")
  if not state.over then fail("this operation is still at work") end
  return state.again()
end

-- What an operation in steps waits for, for the trace. The view knows the words of one that stands, or will (viz/scene/procedure.c).
function manager.tell_step(state)
  if state.over or not state.at then return end
  local words = state.waits_for
  if state.stops then words = words == "" and "the end of this step; then it stops" or words .. "; then it stops" end
  core.operation(5, state.number, words, state.at)
end
local function stand(state)
  local before = state.waits_for
  state.waits_for = "somebody lets it go on"
  manager.tell_step(state)
  wait_until(function() return state.over or not state.paused end)
  if state.over then return end
  state.waits_for = before
  manager.tell_step(state)
end

-- Printing ---------------------------------------------------------------------------------------------------------------------

function manager.text(state) return concat(state.printed) end

-- What the script wants to see is said before the next command goes, at most so many letters at a time.
local SHOWN = 1900
local function show(state)
  local text = state.unseen
  state.unseen = ""
  while text:find "%S" do
    local piece = piece_of(text, SHOWN)
    core.note("say", 0, (piece:gsub("%s+$", "")))
    text = text:sub(#piece + 1):gsub("^\n", "")
  end
end

function manager.put(state, text, ...)
  if select("#", ...) > 0 then text = format(text, ...) end
  state.printed[#state.printed + 1] = text
  if state.show then state.unseen = state.unseen .. text end
end
local put = manager.put

-- What is wrong with the cluster; redis-cli counts these lines.
function manager.problem(state, text, ...)
  state.problems[#state.problems + 1] = format(text, ...)
  put(state, "%s\n", state.problems[#state.problems])
end

-- It gives up; the last thing it has printed says why.
function manager.refuse(state, text, ...)
  put(state, text .. "\n", ...)
  error({ trouble = select("#", ...) > 0 and format(text, ...) or text }, 0)
end
function manager.stop(why) error({ trouble = why }, 0) end

-- Running ----------------------------------------------------------------------------------------------------------------------

-- The options that all have.
manager.options = { background = "boolean", show = "boolean", dies_after = "number" }
function manager.check_options(given, allowed, what)
  local all = {}
  for _, list in ipairs { allowed, manager.options, credentials.options } do
    for name, kind in pairs(list) do all[name] = kind end
  end
  check_options(given, all, what, "operation")
  if given.dies_after then whole(given.dies_after, 0, 1 << 40, what .. ": dies_after") end
  credentials.given(given, what)
end

-- The trace tells what the operator is about, for pictures: host numbers, and 0 begins, 1 plans, 2 has moved a slot, 3 ends.
function manager.plan_text(state, moves, name)
  local words, first = {}, 1
  for i = 1, #moves, 3 do
    local goes_on = moves[i + 3] == moves[i] + 1 and moves[i + 4] == moves[i + 1] and moves[i + 5] == moves[i + 2]
    if not goes_on then
      local range = moves[first] == moves[i] and moves[i] or moves[first] .. "-" .. moves[i]
      words[#words + 1] = format("%s=%s>%s", range, name(state.members[moves[i + 1]]), name(state.members[moves[i + 2]]))
      first = i + 3
    end
  end
  return concat(words, " ")
end
function manager.tell_plan(state, moves)
  core.operation(1, state.number, manager.plan_text(state, moves, function(own) return host_numbers[own.node] end))
end
function manager.tell_moved(state, slot, from, to, keys)
  if state.number then core.operation(2, state.number, "", slot, host_numbers[from.node], host_numbers[to.node], keys) end
end

local function run(state, work)
  if state.name then state.number = core.operation(0, 0, state.name) end
  local fine, result, wrong = pcall(work, state)
  hang_up(state)
  show(state)
  if not fine then
    if type(result) ~= "table" or not result.trouble then error(result, 0) end
    result, wrong = nil, result.trouble
  end
  if not state.over then -- else it was killed on purpose
    state.over, state.result, state.wrong = true, result, wrong
    if result == nil and wrong and not state.raises then core.warn(state.line, state.method .. " failed", wrong, state.name ~= nil, state.show) end
  end
  if state.number then core.operation(3, state.number, state.wrong or "", 0, 0, 0, 0, state.result ~= nil) end
end

local latest -- state of the operator that began last
local function handle_of(state)
  if not state.handle then
    state.handle = new_handle(Operation)
    states[state.handle] = state
  end
  return state.handle
end

---Runs the work of an operator: its result, what is in the way, and the text; in the background: a handle. A failure is also a warning.
---@param method string
---@param options table
---@param work fun(state: table): any
---@param only_reads boolean? the trace has no records of such an operator
function manager.operate(method, options, work, only_reads)
  local name = not only_reads and method or nil
  local state = { name = name, printed = {}, unseen = "", problems = {}, conns = {}, sent = 0, over = false, waits_for = "", show = options.show,
    dies_after = options.dies_after, pace = options.pace and ns_of(options.pace, "pace") }
  state.method, state.line, state.login = method, core.caller(), credentials.given(options, method)
  if name then latest = state end
  function state.again()
    return manager.operate(method, { background = true, show = options.show, pace = options.pace, user = options.user, password = options.password },
      work, only_reads)
  end
  if not options.background then
    run(state, work)
    return state.result, state.wrong, manager.text(state)
  end
  spawn(function() run(state, work) end)
  return handle_of(state)
end

-- c:operation(): the operator that works now, or the last one; for a hand that stops it
function cluster_methods.operation(self)
  nodes_of(self, "operation")
  if not latest then fail("no operator has worked yet; c:rolling_restart() and c:reshard {} are operators") end
  return handle_of(latest)
end

-- Asking -----------------------------------------------------------------------------------------------------------------------

local function short(line) return #line > 60 and line:sub(1, 60) .. "..." or line end

-- A member as redis-cli keeps it: its handle, its connection, and what it says of itself.
function manager.member(state, node)
  await_machine(node)
  local conn = core.connect(host_numbers[node], nil, true)
  state.conns[#state.conns + 1] = conn
  return { node = node, conn = conn, address = node.ip .. ":" .. node.port, id = "", flags = "", slots = 0, ranges = {}, migrating = {},
    importing = {}, replicas = 0, login = state.login or credentials.of(node, "admin") }
end

function manager.complain(state, own, wrong) put(state, "Node %s replied with error:\n%s\n", own.address, wrong) end

---AUTH is the first command on a connection. Returns nil, or the status of the call when the node has not replied.
---@param state table
---@param own table
---@param limit integer
---@return string?
local function log_in(state, own, limit)
  local status, reply = core.call(limit, credentials.auth_line(own.login), nil, own.conn)
  if status ~= "done" and status ~= "error" then return status end
  own.login = nil
  if status == "done" or not state.login then return nil end -- without given credentials the connection is trusted anyway
  manager.complain(state, own, reply)
  manager.stop(format("%s answered \"%s\" to AUTH as user %s; check the options user and password, or leave them out", own.node.name, reply,
    state.login.user or "default"))
end

-- The reply, or nil and the error; true behind it when there was none.
function manager.ask(state, own, line, patience)
  if state.paused then stand(state) end
  if state.dies_after and state.sent >= state.dies_after then die(state) end
  if state.over then error({ trouble = state.wrong }, 0) end
  show(state)
  state.sent = state.sent + 1
  local status, reply = own.login and log_in(state, own, patience or PATIENCE), nil
  if not status and not state.over then status, reply = core.call(patience or PATIENCE, line, nil, own.conn) end
  if state.over then error({ trouble = state.wrong }, 0) end
  if status == "error" and reply:find "^NOPERM" then -- no caller can do without the command
    manager.complain(state, own, reply)
    manager.stop(format("%s answered \"%s\"", own.node.name, reply))
  end
  if status == "done" then return reply end
  if status == "error" then return nil, reply end
  return nil, troubles[status], true
end

-- An error is printed and ends the operation.
function manager.try(state, own, line)
  local reply, wrong = manager.ask(state, own, line)
  if reply ~= nil then return reply end
  manager.complain(state, own, wrong or "nothing")
  error({ trouble = format("%s answered \"%s\" to %s", own.node.name, wrong or "nothing", short(line)) }, 0)
end
local ask, try = manager.ask, manager.try

-- Loading ----------------------------------------------------------------------------------------------------------------------

function manager.read_own(own, line)
  local id, flags, primary, epoch, rest = line:match "^(%S+) %S+ (%S+) (%S+) %S+ %S+ (%S+) %S+ ?(.*)$"
  own.id, own.epoch, own.flags = id, epoch, flags:gsub("myself,", "")
  own.is_replica = flags:find("slave", 1, true) ~= nil
  own.follows = own.is_replica and primary or nil
  own.slots, own.ranges, own.migrating, own.importing = 0, {}, {}, {}
  for word in rest:gmatch "%S+" do
    local low, high = word:match "^(%d+)-?(%d*)$"
    if low then
      local range = { math.tointeger(low), math.tointeger(high ~= "" and high or low) }
      own.ranges[#own.ranges + 1], own.slots = range, own.slots + range[2] - range[1] + 1
    else
      local slot, arrow, peer = word:match "^%[(%d+)-([<>])-(%x+)%]$"
      local marks = arrow == "<" and own.importing or own.migrating
      marks[#marks + 1] = { slot = math.tointeger(slot), id = peer }
    end
  end
end

-- What a node says of itself in CLUSTER NODES; the text has its friends, too.
function manager.load_own(state, own)
  local text, wrong = ask(state, own, "CLUSTER NODES")
  if not text then return nil, wrong end
  for line in text:gmatch "[^\n]+" do
    if line:find("myself", 1, true) then manager.read_own(own, line) end
  end
  return text
end

local function node_at(ip, port)
  for host = 0, machine_count - 1 do
    local machine = by_host[host]
    if machine.ip == ip and tostring(machine.port or "") == port then return machine end
  end
end

-- A friend that cannot be reached, or that is said to be failing, is left out.
local function load_friend(state, line)
  local ip, port, flags = line:match "^%S+ ([^:]*):(%d+)%S* (%S+)"
  local node = node_at(ip, port)
  local fine = false
  if node then
    local own = manager.member(state, node)
    local _, wrong, unreachable = manager.load_own(state, own)
    if unreachable then put(state, "Could not connect to Redis at %s: Connection refused\n", own.address)
    elseif wrong then put(state, "[ERR] Unable to load info for node %s\n", own.address) end
    fine = not wrong and not (flags:find "noaddr" or (flags .. ","):find "fail,")
    if fine then state.members[#state.members + 1] = own end
  end
  if not fine and not flags:find "slave" then state.unreachable = state.unreachable + 1 end
end

function manager.member_with(state, id)
  for _, own in ipairs(state.members) do
    if own.id == id then return own end
  end
end

-- All members, as seen from this one.
function manager.load_from(state, own)
  state.members, state.unreachable, state.problems = { own }, 0, {}
  local _, wrong, unreachable = ask(state, own, "INFO")
  if unreachable then manager.refuse(state, "Could not connect to Redis at %s: Connection refused", own.address) end
  local text = not wrong and manager.load_own(state, own)
  if not text then manager.refuse(state, "[ERR] Node %s %s", own.address, wrong or "gives no CLUSTER NODES") end
  for line in text:gmatch "[^\n]+" do
    if not line:find("myself", 1, true) then load_friend(state, line) end
  end
  for _, each in ipairs(state.members) do
    local primary = each.follows and manager.member_with(state, each.follows)
    if primary then primary.replicas = primary.replicas + 1
    elseif each.follows then
      put(state, "*** WARNING: %s claims to be slave of unknown node ID %s.\n", each.address, each.follows)
    end
  end
end

-- The first node of the list that runs, other than `except`: a person would look at the cluster through it.
function manager.first_running(nodes, except)
  for _, each in ipairs(nodes) do
    if each ~= except and each:status() == "running" then return each end
  end
end

function manager.load(state, nodes, except)
  local through = manager.first_running(nodes, except)
  if not through then manager.refuse(state, "Could not connect to Redis: no node runs") end
  manager.load_from(state, manager.member(state, through))
end

function manager.primaries(state)
  local list = {}
  for _, own in ipairs(state.members) do
    if not own.is_replica then list[#list + 1] = own end
  end
  return list
end

-- Telling ----------------------------------------------------------------------------------------------------------------------

function manager.ranges_text(ranges)
  local words = {}
  for i, range in ipairs(ranges) do
    words[i] = range[1] == range[2] and format("[%d]", range[1]) or format("[%d-%d]", range[1], range[2])
  end
  return concat(words, ",")
end

function manager.member_text(own, indent)
  local spaces = (" "):rep(indent or 0)
  local text = format("%s%s: %s %s\n%s   slots:%s (%d slots) %s", spaces, own.is_replica and "S" or "M", own.id, own.address, spaces,
    manager.ranges_text(own.ranges), own.slots, own.flags)
  if own.follows then return format("%s\n%s   replicates %s\n", text, spaces, own.follows) end
  if own.replicas > 0 then return format("%s\n%s   %d additional replica(s)\n", text, spaces, own.replicas) end
  return text .. "\n"
end

-- The keys, slots and replicas of each primary.
function manager.info(state)
  local primaries, sum = {}, 0
  for i, own in ipairs(manager.primaries(state)) do
    local keys = try(state, own, "DBSIZE")
    put(state, "%s (%s...) -> %d keys | %d slots | %d slaves.\n", own.address, own.id:sub(1, 8), keys, own.slots, own.replicas)
    primaries[i], sum = { node = own.node, keys = keys, slots = own.slots, replicas = own.replicas }, sum + keys
  end
  put(state, "[OK] %d keys in %d masters.\n%.2f keys per slot on average.\n", sum, #primaries, sum / 16384)
  return strict({ keys = sum, primaries = primaries }, "what info returns")
end

-- Checking ---------------------------------------------------------------------------------------------------------------------

-- Do all see the same owners?
function manager.agree(state)
  if #state.members == 1 then return true end
  local first
  for _, own in ipairs(state.members) do
    local text = ask(state, own, "CLUSTER NODES")
    local signature, owners = core.signature(text or "")
    if owners == 0 then return false end
    first = first or signature
    if signature ~= first then return false end
  end
  return true
end

local function tell_open(state, own, marks, word, open)
  if #marks == 0 then return end
  local slots = {}
  for i, mark in ipairs(marks) do
    slots[i] = mark.slot
    open[mark.slot] = true
  end
  manager.problem(state, "[WARNING] Node %s has slots in %s state %s.", own.address, word, concat(slots, ","))
end

-- Who owns which slot: member by slot, and how many slots have an owner.
function manager.owners(state)
  local owner, count = {}, 0
  for _, own in ipairs(state.members) do
    for _, range in ipairs(own.ranges) do
      for slot = range[1], range[2] do
        if not owner[slot] then owner[slot], count = own, count + 1 end
      end
    end
  end
  return owner, count
end

-- One slot after the other, until one cannot be mended: returns the trouble. The check goes on then.
local function mend_open(state, slots, mend)
  for _, slot in ipairs(slots) do
    local fine, trouble = pcall(mend, state, slot)
    if not fine then
      if state.over or type(trouble) ~= "table" or trouble.exits then error(trouble, 0) end
      return trouble
    end
  end
end

-- redis-cli's check. `mend` has what fix does about each trouble.
function manager.check(state, quiet, mend)
  put(state, ">>> Performing Cluster Check (using node %s)\n", state.members[1].address)
  for _, own in ipairs(quiet and {} or state.members) do put(state, manager.member_text(own)) end
  if manager.agree(state) then put(state, "[OK] All nodes agree about slots configuration.\n")
  else manager.problem(state, "[ERR] Nodes don't agree about configuration!") end
  put(state, ">>> Check for open slots...\n")
  local open = {}
  for _, own in ipairs(state.members) do
    tell_open(state, own, own.migrating, "migrating", open)
    tell_open(state, own, own.importing, "importing", open)
  end
  open = sorted_keys(open)
  if #open > 0 then put(state, "[WARNING] The following slots are open: %s.\n", concat(open, ",")) end
  local trouble = mend and mend_open(state, open, mend.open_slot)
  put(state, ">>> Check slots coverage...\n")
  local owner, covered = manager.owners(state)
  if covered == 16384 then put(state, "[OK] All 16384 slots covered.\n")
  else
    manager.problem(state, "[ERR] Not all 16384 slots are covered by nodes.")
    put(state, "\n")
    if mend then mend.holes(state, owner) end
  end
  if trouble then error(trouble, 0) end
  return #state.problems == 0, #open
end

-- News of the last change may still be on its way: nodes that do not agree yet are asked again, as a person would do it. The text is that of
-- the last time.
function manager.load_sound(state, nodes, what, quiet, except)
  local start = core.now()
  while true do
    local printed = #state.printed
    manager.load(state, nodes, except)
    if manager.check(state, quiet) then return end
    local waits = #state.problems == 1 and state.problems[1]:find "agree" and core.now() - start < 10 * S
    if not waits then
      if what then put(state, "*** Please fix your cluster problems before %s\n", what) end
      manager.stop(what and "*** Please fix your cluster problems before " .. what or state.problems[1])
    end
    for i = #state.printed, printed + 1, -1 do state.printed[i] = nil end
    hang_up(state)
    core.sleep(S)
  end
end

-- c:check(): true, or false and what redis-cli --cluster check finds
function cluster_methods.check(self, options)
  local nodes = nodes_of(self, "check")
  options = options or {}
  manager.check_options(options, {}, "check")
  local sound, wrong, text = manager.operate("check", options, function(state)
    manager.load(state, nodes)
    manager.info(state)
    return manager.check(state) or false, state.problems
  end, true)
  if options.background then return sound end
  if sound == nil then return false, { wrong }, text end
  return sound, wrong, text
end

-- c:info(): the keys, slots and replicas of each primary
function cluster_methods.info(self, options)
  local nodes = nodes_of(self, "info")
  options = options or {}
  manager.check_options(options, {}, "info")
  return manager.operate("info", options, function(state)
    manager.load(state, nodes)
    return manager.info(state)
  end, true)
end
end)()
