-- The night of the exam "3 a.m." (docs/howto/exam.md): a cluster, a hidden fault, and what an administrator can see and do.
--
-- exam.c plays it as a scenario of its own. It calls look, repair, stopped and advise, and reads the globals that are set here. Nothing that a
-- student gets may come from the truth of the simulator: a look shows what a process answers or what its log file says, and a repair has
-- only the words at the end.
--
-- exam.c puts the local `plan` before this text: the result of faults_1.lua or faults_2.lua, depending on the rules.
title "3 a.m."
-- A record is graded by playing it again, and a shift of microseconds changes the random course of the night.
profile { name = "redis-7.0", rules = { ["reports-take-time"] = false, ["bus-after-replies"] = false } }

local T = duration "5s"
local c = cluster { primaries = 3, replicas = 1, node_timeout = T, appendonly = true, formed = true, link = { latency = "200us", jitter = "100us" } }

-- What exam.c reads.
reply, causes, trouble, advice = "", "", "", ""
right, failing, done, served, after, lost, actions, needless = 0, 0, 0, 0, 0, 0, 0, 0

-- Log files -----------------------------------------------------------------------------------------------------------------------

local MIDNIGHT = 2 * 3600 + 57 * 60 -- seconds: the run begins at 02:57
local logs, wrong = {}, {}          -- of each node: the lines, and by how many seconds its clock is wrong
for _, node in ipairs(c.nodes) do logs[node], wrong[node] = {}, 0 end

local function clock_text(seconds)
  seconds = math.floor(seconds) % 86400
  return string.format("%02d:%02d:%02d", seconds // 3600, seconds // 60 % 60, seconds % 60)
end
local function clock_of(node) return clock_text(MIDNIGHT + now():seconds() + wrong[node]) end

local function log(node, text, ...)
  local lines = logs[node]
  if lines then lines[#lines + 1] = clock_of(node) .. "  " .. string.format(text, ...) end
end

on("process_started", function(e) log(e.node, "redis-server started") end)
on("suspected", function(e) log(e.node, "%s does not answer (PFAIL)", e.peer) end)
on("failed", function(e) log(e.node, "%s has failed: %d reports, quorum %d", e.peer, e.reports, e.quorum) end)
on("fail_heard", function(e) log(e.node, "%s has failed, as reported by %s", e.peer, e.from) end)
on("cleared", function(e) log(e.node, "%s is reachable again", e.peer) end)
on("election_started", function(e) log(e.node, "starting an election for epoch %d", e.epoch) end)
on("election_refused", function(e) log(e.node, "cannot take over: %s", e.reason) end)
on("election_expired", function(e) log(e.node, "election for epoch %d expired without enough votes", e.epoch) end)
on("election_won", function(e) log(e.node, "election won for epoch %d", e.epoch) end)
on("vote_granted", function(e) log(e.node, "vote granted to %s for epoch %d", e.candidate, e.epoch) end)
on("vote_refused", function(e) log(e.node, "vote denied to %s for epoch %d: %s", e.candidate, e.epoch, e.reason) end)
on("role_changed", function(e) log(e.node, e.primary and "role changed to replica of %s" or "role changed to primary", e.primary) end)
on("self_state", function(e) log(e.node, "cluster_state is %s", e.state) end)
on("repl_synced", function(e) log(e.node, "synchronised with primary %s", e.primary) end)
on("logged", function(e) log(e.node, "%s", e.text) end)

-- Customers -----------------------------------------------------------------------------------------------------------------------

local TAG = plan.tag(c) -- all these keys are in one slot
local slot = slot_of(TAG)
c:client { name = "stock", rate = 1000, keys = TAG .. "c:{1..60}", mix = { mset = 1 }, in_order = true, limit = 60 }
wait "1s"
local shops = { c:client { name = "shop", rate = 15, keys = "order:{1..100000}", in_order = true, refresh_every = "20s" },
                c:client { name = "notes", rate = 5, keys = TAG .. "n:{1..100000}", in_order = true, refresh_every = "20s" },
                c:client { name = "carts", rate = 5, keys = TAG .. "c:{1..60}", mix = { mget = 1 }, refresh_every = "20s" } }

-- What monitoring sees: how many of 100 requests of the last ten seconds fail.
local last_failure = now()
local function count()
  local failed, well = 0, 0
  for _, each in ipairs(shops) do failed, well = failed + each.failed, well + each.acked + each.answered end
  return { failed = failed, well = well }
end
local function monitor()
  local past = { count() }
  while true do
    wait "1s"
    local present, first = count(), past[1]
    if present.failed > past[#past].failed then last_failure = now() end
    past[#past + 1] = present
    if #past > 10 then table.remove(past, 1) end
    local failed, all = present.failed - first.failed, present.failed + present.well - first.failed - first.well
    failing = all > 0 and (failed * 100 + all // 2) // all or 100
  end
end
spawn(monitor)

-- The evening before ----------------------------------------------------------------------------------------------------------------

-- Who is a primary is not to be read from the names.
wait "2s"
for i = 1, 3 do
  local replica = c:replicas_of(c[i])[1]
  if plan.swaps(c, c[i], replica) then
    replica:failover()
    wait_until(function() return replica:role() == "primary" end, "30s")
  end
end
wait_until(function() return c:converged() end, "30s")

-- The machine of this node does not start again tonight.
local is_off = {}
local function destroy(node)
  is_off[node] = true
  node:power_off()
  node:machine { boot_time = "10h" }
end

-- What the network does to a node, until somebody mends it.
local blocked = {}
local function block(node, kind, rule, repair_time)
  blocked[#blocked + 1] = { node = node, kind = kind, rule = rule, repair_time = repair_time }
end

local is_silent = {} -- nodes that an inspection cannot connect to

-- One key of each cart moves.
local function open_slot(source, target)
  target:setslot(slot, "importing", source)
  source:setslot(slot, "migrating", target)
  for i = 1, 60 do source:migrate(target, TAG .. "c:" .. i .. ":2") end
end

-- What an administrator sees --------------------------------------------------------------------------------------------------------

local names = {} -- by node ID and by IP
for _, node in ipairs(c.nodes) do names[node:id()], names[node.ip] = node.name, node.name end
local base = tonumber(c.n1:call("TIME")[1]) - math.floor(now():seconds()) -- Unix time at 02:57

-- What the process answers within five seconds; nil and why not.
local function ask(node, line)
  local is_over, answer, why = false, nil, nil
  if is_off[node] or is_silent[node] then return nil, "no reply within 5 s" end
  spawn(function()
    answer, why = node:call(line)
    is_over = true
  end)
  wait_until(function() return is_over end, "5s")
  if not is_over then return nil, "no reply within 5 s" end
  return answer, why
end

local function info(node)
  local text, why = ask(node, "INFO")
  local more = text and ask(node, "CLUSTER INFO")
  if not more then return nil, why or "no reply within 5 s" end
  text = text .. more
  local lines = { "clock:" .. clock_of(node) }
  for _, field in ipairs(plan.fields) do
    local value = ("\n" .. text):match("\n" .. field .. ":([^\r\n]*)")
    if value then lines[#lines + 1] = field .. ":" .. value .. (names[value] and " (" .. names[value] .. ")" or "") end
  end
  return table.concat(lines, "\n")
end

-- Each column is as wide as its longest cell.
local function align(rows)
  local widths, lines = {}, {}
  for _, row in ipairs(rows) do
    for i, cell in ipairs(row) do widths[i] = math.max(widths[i] or 0, #cell) end
  end
  for number, row in ipairs(rows) do
    for i, cell in ipairs(row) do row[i] = cell .. (" "):rep(widths[i] - #cell) end
    lines[number] = table.concat(row, "  "):gsub(" +$", "")
  end
  return table.concat(lines, "\n")
end

-- CLUSTER NODES, with names for the IDs, and times as a clock shows them.
local function nodes(node)
  local text, why = ask(node, "CLUSTER NODES")
  if not text then return nil, why end
  local rows = {}
  for line in text:gmatch "[^\n]+" do
    local id, address, flags, primary, _, pong, _, link, slots = line:match "^(%x+) ([^ @]*)%S* (%S+) (%S+) (%d+) (%d+) (%d+) (%S+) ?(.*)$"
    slots = slots:gsub("%x+", function(word) return #word == 40 and names[word] or word end)
    pong = pong == "0" and "-" or clock_text(MIDNIGHT + tonumber(pong) // 1000 - base)
    rows[#rows + 1] = { names[id] or "?", address, flags, names[primary] or "-", pong, link, slots }
  end
  table.sort(rows, function(x, y) return x[1] < y[1] end)
  return align { { "node", "address", "flags", "primary", "last pong", "link", "slots" }, table.unpack(rows) }
end

-- A log file can be read when the process is dead, but not when the machine is.
local function log_file(node)
  if is_off[node] then return nil, "no reply within 5 s" end
  local lines = logs[node]
  return #lines > 0 and table.concat(lines, "\n", math.max(1, #lines - 24)) or "(nothing since 02:57)"
end

local looks = { info = info, nodes = nodes, log = log_file }
function look(number, what)
  reply = ""
  spawn(function()
    local answer, why = looks[what](c[number])
    if is_off[c[number]] and plan.names_lost_machines then why = "the machine is off" end
    reply = answer or c[number] .. ": " .. why
  end)
end

-- What a repair may do ---------------------------------------------------------------------------------------------------------------

local begun, acted = nil, 0 -- when the repair began; how many actions it had so far
local typed = ""            -- the repair's text, in lower case and without backslashes
local is_involved = {}      -- the nodes that a repair has a reason to change, and `c` if c:fix() applies
local anywhere = {}         -- how the actions begin that a repair has a reason to apply to every node

-- `what` is the name of the method or the command in lower case, and `other` is a node that it names.
local function count_action(target, what, other)
  acted = acted + 1
  if is_involved[target] or is_off[target] or (what == "forget" and is_off[other]) then return end
  for _, start in ipairs(anywhere) do
    if (what .. " "):sub(1, #start + 1) == start .. " " then return end
  end
  needless = needless + 1
end

-- Mistakes are told with the line of the student's script.
local function refuse(text, ...) error(string.format(text, ...), 3) end
local function try(fn, ...)
  local result = table.pack(pcall(fn, ...))
  if not result[1] then error((tostring(result[2]):gsub("^[%w_.]+:%d+: ", "")), 2) end
  return table.unpack(result, 2, result.n)
end

-- A student has proxies: they know the words below, and the nodes behind them stay out of reach.
local real, methods = {}, {}
local Node = { __metatable = "node", __tostring = function(self) return real[self].name end }
Node.__concat = function(x, y) return tostring(x) .. tostring(y) end
Node.__newindex = function() refuse "the fields of a node are read-only" end
Node.__index = function(_, key)
  if methods[key] then return methods[key] end
  local all = {}
  for name in pairs(methods) do all[#all + 1] = name end
  table.sort(all)
  refuse("a node has no \"%s\" in the exam; it has %s", tostring(key), table.concat(all, ", "))
end

local function node_of(value, method)
  if not real[value] then error("call " .. method .. " with a colon and with nodes, as in c.NODE:" .. method .. "(...)", 3) end
  return real[value]
end

-- What a process says of itself; nothing when it does not answer.
for _, name in ipairs { "state", "role", "replication", "slots" } do
  methods[name] = function(self)
    local node = node_of(self, name)
    if is_off[node] or node:status() ~= "running" then return nil end
    return node[name](node)
  end
end

-- A machine that is off takes no orders: it costs an action, and nothing happens.
local function action(name, fn)
  methods[name] = function(self, ...)
    local node = node_of(self, name)
    count_action(node, name, real[(...)])
    if is_off[node] then
      wait "5s"
      return nil, "no answer within 5 s"
    end
    return try(fn, node, ...)
  end
end
local function mend(node, kind)
  for i, fault in ipairs(blocked) do
    if fault.node == node and fault.kind == kind then
      fault.rule:heal()
      table.remove(blocked, i)
      if fault.repair_time then wait(fault.repair_time) end
      return
    end
  end
end
action("restart", function(node) node:restart() end)
action("thaw", function(node) if node:status() == "frozen" then node:thaw() end end)
action("free_disk", function(node) node:free_disk() end)
action("set_clock", function(node)
  node:set_clock()
  wrong[node] = 0
end)
action("plug_in", function(node) mend(node, "cable") end)
action("firewall", function(node, options)
  if type(options) ~= "table" or (options.bus ~= "open" and options.client ~= "open") then
    error "firewall opens a port, as in c.NODE:firewall { bus = \"open\" } or { client = \"open\" }"
  end
  if options.bus then mend(node, "bus") end
  if options.client then mend(node, "client") end
end)
action("failover", function(node, options) return node:failover(options) end)
local function other_of(value, method)
  return real[value] or error(method .. " requires the other node, as in c.NODE:" .. method .. "(c.OTHER)")
end
action("replicate", function(node, other) return node:call("CLUSTER", "REPLICATE", other_of(other, "replicate"):id()) end)
action("forget", function(node, other) return node:call("CLUSTER", "FORGET", other_of(other, "forget"):id()) end)
action("meet", function(node, other)
  other = other_of(other, "meet")
  return node:call("CLUSTER", "MEET", other.ip, other.port)
end)
action("setslot", function(node, number, state, other) return node:setslot(number, state, other and other_of(other, "setslot")) end)
action("addslotsrange", function(node, low, high) return node:addslotsrange(low, high) end)

-- Whether a command's error may be shown: it can quote only what the student has typed, and no server-side script has worded it.
local function may_show_error(words)
  for _, word in ipairs(words) do
    if not typed:find(word, 1, true) then return false end
  end
  return words[1] and not words[1]:find "^eval" and not words[1]:find "^fcall"
end

-- Commands that only read are free: nothing that they answer leaves the script. The first refusal is shown, and the script goes on.
function methods.call(self, ...)
  local node, words = node_of(self, "call"), {}
  for word in table.concat({ ... }, " "):lower():gmatch "%S+" do words[#words + 1] = word end
  if not plan.only_reads(words[1] or "", words[2] or "") then count_action(node, table.concat(words, " ")) end
  if is_off[node] then
    wait "5s"
    return nil, "no answer within 5 s"
  end
  local function note_refusal(...)
    local _, why = ...
    if trouble == "" and tostring(why):find "^ERR " and may_show_error(words) then trouble = node.name .. " replied: " .. why end
    return ...
  end
  return try(function(...) return note_refusal(node:call(...)) end, ...)
end

local cluster_words = { nodes = {} }
for i, node in ipairs(c.nodes) do
  local proxy = setmetatable({}, Node)
  real[proxy] = node
  cluster_words["n" .. i], cluster_words.nodes[i] = proxy, proxy
end
function cluster_words.fix()
  count_action(c, "fix")
  return try(c.fix, c)
end
local function strict(what, list)
  return setmetatable({}, { __metatable = what, __index = function(_, key)
    if list[key] ~= nil then return list[key] end
    refuse("%s has no \"%s\" in the exam", what, tostring(key))
  end, __newindex = function() refuse("%s cannot be changed", what) end })
end
local function silent() end -- nothing that a script says is shown
-- Libraries are copies: a function that a student puts into the real ones would be called from here, with real nodes.
local function copy(library)
  local all = {}
  for name, value in pairs(library) do all[name] = value end
  return all
end
local allowed = { c = strict("c", cluster_words), wait = wait, wait_until = wait_until, duration = duration, ipairs = ipairs, pairs = pairs,
  tostring = tostring, tonumber = tonumber, type = type, string = copy(string), table = copy(table), math = copy(math), slot_of = slot_of, say = silent, print = silent }
words = setmetatable({}, { __metatable = "words", __index = function(_, key)
  if allowed[key] ~= nil then return allowed[key] end
  refuse("\"%s\" is not available in the exam", tostring(key))
end })

-- What it has come to: no errors for ten seconds, or a minute after the end of the script.
local function judge()
  local over = now()
  wait_until(function() return now() - last_failure >= "10s" and now() - begun >= "10s" or now() - over >= "60s" end, "2min")
  served = now() - last_failure >= "10s" and 1 or 0
  after = served == 1 and last_failure > begun and math.floor((last_failure - begun):ms()) or 0
  for _, each in ipairs(shops) do each:stop() end
  wait "3s"
  for _, write in ipairs(c:ledger().writes) do
    if c:owner(slot_of(write.key)) then lost = lost + 1 end
  end
  actions, done = acted, 1
end

-- A value that a node has answered must not come out in a message. A message shows a value between its first quotes: that stays only if the
-- student wrote it, or if it is a short word such as "open".
local function tell_trouble(message, source)
  message = tostring(message):gsub("^[%w_.]+:(%d+): ", "line %1: ")
  trouble = message:gsub("\"([^\"]*)\"", function(quoted) return (source:find(quoted, 1, true) or quoted:find "^%a?%a?%a?%a?$") and "\"" .. quoted .. "\"" or "\"...\"" end, 1)
end

function repair(fn, source)
  begun, typed = now(), source:lower():gsub("\\", "")
  spawn(function()
    local ok, why = pcall(fn)
    if not ok then tell_trouble(why, source) end
    judge()
  end)
end

-- The script ran for ever, or wanted too much memory. Everything else that ran here has ended with it.
function stopped(why)
  trouble, last_failure = why, now()
  spawn(monitor)
  spawn(judge)
end

-- A step of a repair of the diagnosis, in the words that a student has.
local function statement_of(step)
  local code = step.lua:gsub("^spawn%(function%(%) (.*) end%)$", "%1"):gsub("^wait \"%w+\" ", "")
  local number = code:match "^fault%((%d+)%)"
  for _, each in ipairs(blocked) do
    if number and each.rule == fault(tonumber(number)) then
      return "c." .. each.node .. (each.kind == "cable" and ":plug_in()" or ":firewall { " .. each.kind .. " = \"open\" }")
    end
  end
  return (code:gsub("find%(\"(%w+)\"%)", "c.%1"):gsub(":admin%((.*)%)$", ":call %1"))
end

local function script_of(steps)
  local lines, elapsed = {}, 0
  for _, step in ipairs(steps) do
    if step.lua:find "CLUSTER SETSLOT" then return "c:fix()" end -- the exam shows no node IDs
    local pause = math.floor(step.after:seconds() + 0.5) - elapsed
    if pause > 0 then lines[#lines + 1], elapsed = string.format("wait \"%ds\"", pause), elapsed + pause end
    lines[#lines + 1] = statement_of(step)
  end
  return table.concat(lines, "\n")
end

-- For the debriefing: the course's remedy, then the repairs that the diagnosis offers, with form feeds between them.
function advise()
  for _, each in ipairs(c:explain().repairs) do advice = advice .. script_of(each.steps) .. "\f" end
end

-- The night ---------------------------------------------------------------------------------------------------------------------------

local hidden = plan.fault { c = c, slot = slot, log = log, wrong = wrong, is_silent = is_silent, destroy = destroy, block = block, open_slot = open_slot }
causes, right, anywhere = hidden.causes, hidden.right, hidden.anywhere or {}
if hidden.remedy then advice = hidden.remedy .. "\f" end
for _, each in ipairs(hidden.involved or {}) do is_involved[each] = true end

if hidden.evening then hidden.evening() end
wait(duration "180s" - now())
hidden.outage()
wait "2h"
