-- Write a cluster client: a programming assignment in five stages. docs/guide/client-assignment.md is its task page.
--   slotscope serve client -- python3 my_client.py
-- Each stage arranges a situation while the program is idle, and then asks. So no fault can miss the program.
title "Write a cluster client"
local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = "500ms", repl_diskless_sync_delay = 0 }
local nodes = c.nodes
local only = setting("stage", 0)

-- What the cluster did, by the counters of INFO

local ERRORS = { "MOVED", "ASK", "TRYAGAIN", "CLUSTERDOWN", "CROSSSLOT" }
local COMMANDS = {
  map = { "cluster|slots", "cluster|shards", "cluster|nodes" }, ASKING = { "asking" },
  data = { "get", "set", "mget", "incr", "incrby" },
}
local PHRASES = { map = "%s sent the slot map", ASKING = "%s got ASKING", data = "%s executed the request" }
local KINDS = { "MOVED", "ASK", "TRYAGAIN", "CLUSTERDOWN", "CROSSSLOT", "map", "ASKING", "data" }
local connections = {}

---@return table<Node, table<string, integer>> counters of each running node, by the names in KINDS
local function read_counters()
  local all = {}
  for _, n in ipairs(nodes) do
    if n:status() == "running" then
      connections[n] = connections[n] or n:connect()
      local info, counts = assert(connections[n]:call("INFO", "errorstats", "commandstats")), {}
      for _, kind in ipairs(ERRORS) do counts[kind] = tonumber(info:match("errorstat_" .. kind .. ":count=(%d+)") or 0) end
      for kind, names in pairs(COMMANDS) do
        counts[kind] = 0
        for _, name in ipairs(names) do counts[kind] = counts[kind] + tonumber(info:match("cmdstat_" .. name .. ":calls=(%d+)") or 0) end
      end
      all[n] = counts
    end
  end
  return all
end

---@param before table a result of read_counters
---@return table activity the sum for each of KINDS since then, and a `text` that lists them by node
local function activity_since(before)
  local after, activity, phrases = read_counters(), {}, {}
  for _, kind in ipairs(KINDS) do
    activity[kind] = 0
    for _, n in ipairs(nodes) do
      local count = after[n] and before[n] and after[n][kind] - before[n][kind] or 0
      if count > 0 and (kind ~= "data" or n:role() == "primary") then -- a replica also counts replicated writes
        activity[kind] = activity[kind] + count
        phrases[#phrases + 1] = (PHRASES[kind] or "%s replied " .. kind):format(n.name) .. (count > 1 and " " .. count .. " times" or "")
      end
    end
  end
  activity.text = #phrases > 0 and table.concat(phrases, "; ") or "no running node received a request"
  return activity
end

-- Requests and verdicts

local situation, remedy -- what the stage has arranged, and what a client must do about it
local last = {} -- the last request, with its answer and the cluster's activity

---@param text string
---@param advice string
local function given(text, advice)
  if text ~= situation then say("%s", text) end
  situation, remedy = text, advice
end

---Ends the stage with a failure.
---@param wrong string
---@param advice string|false|nil false if the situation is not the cause
local function fail(wrong, advice)
  error({ wrong = wrong, fix = advice == nil and remedy or advice }, 0)
end

---Asks the program, while `watch` is called every 40 ms with the activity so far.
---@param line string
---@param watch fun(activity: table)?
---@return table activity
local function request(line, watch)
  local before, is_waiting = read_counters(), true
  local is_watching = watch ~= nil
  if watch then
    spawn(function()
      while is_waiting do watch(activity_since(before)); wait "40ms" end
      is_watching = false
    end)
  end
  local answer, problem = ask(line)
  is_waiting = false
  while is_watching do wait "5ms" end
  last = { line = line, answer = answer, problem = problem, activity = activity_since(before) }
  return last.activity
end

---Fails unless the last request got a line that has the form of an answer.
---@param expected string
local function check_form(expected)
  local answer = last.answer
  if not answer then fail(last.problem, last.problem:find "has not answered" and remedy or false) end
  if answer == expected or answer:find "^ERROR" or answer:find "^UNKNOWN" then return end
  if answer:find(expected, 1, true) then
    fail("The line has more than the answer " .. expected .. ".", "Print only the reply, without quotes or a prefix. Print debugging text to standard error.")
  end
  for word in answer:gmatch "%S+" do
    if word ~= "OK" and word ~= "nil" and not word:find "^v?%d+$" then
      if answer:find "^%-?%u%u%u+ " and last.activity[answer:match "%u+"] then fail("You printed the node's error instead of handling it.") end
      fail("That line is no answer; the right one is " .. expected .. ".", "Standard output is only for answers. Print debugging text to standard error.")
    end
  end
end

---@param expected string
local function check_answer(expected)
  check_form(expected)
  if last.answer == expected then return end
  local has_given_up = last.answer:find "^ERROR" or last.answer:find "^UNKNOWN"
  fail((has_given_up and "Your client gave up; the right answer is " or "The right answer is ") .. expected .. ".")
end

---@param line string
---@param expected string
---@return table activity
local function demand(line, expected)
  request(line)
  check_answer(expected)
  return last.activity
end

-- Keys and values

local plain_keys = {} -- by slot: a key without braces
for i = 1, 16000 do plain_keys[slot_of("item:" .. i)] = "item:" .. i end
local serial = math.random(100, 899)

---@param key string
---@return Node
local function owner(key) return c:owner(slot_of(key)) end

---@param key string
---@return string another key of the same slot
local function neighbour(key) return plain_keys[slot_of(key)] end

---@param form string a key, in which # stands for a number
---@param fits fun(key: string): boolean
---@return string
local function find_key(form, fits)
  while true do
    serial = serial + 1
    local key = form:gsub("#", tostring(serial))
    if neighbour(key) and fits(key) then return key end
  end
end

---@param n Node
---@return string
local function key_on(n) return find_key("key:#", function(key) return owner(key) == n end) end

---Stores a new value without the program, which can learn it only by reading the key.
---@param key string
---@return string value
local function plant(key)
  local value = "v" .. math.random(1000, 9999)
  assert(owner(key):call("SET", key, value))
  return value
end

---Lets the program write the keys, so that it knows their owners and has connections to them.
---@param ... string
local function use(...)
  given("The cluster is healthy.", "Send each request to the primary that owns its key's slot, and print the reply.")
  for _, key in ipairs { ... } do
    local value = "v" .. math.random(1000, 9999)
    if request("SET " .. key .. " " .. value).MOVED > 0 and last.answer and last.answer ~= "OK" then
      fail(("%s is in slot %d, which %s owns. You sent the request to another node."):format(key, slot_of(key), owner(key).name),
        "Load the slot map with CLUSTER SLOTS, compute the key's slot, and send the request to its owner.")
    end
    check_answer "OK"
    if owner(key):call("GET", key) ~= value then fail("You answered OK, but " .. owner(key).name .. " does not have the value.") end
  end
end

local function settle()
  assert(wait_until(function() return c:converged() end, "30s"), "the cluster has not settled")
end

-- Stage 1

---Hashes the whole text, also if it has braces.
---@param text string
---@return integer
local function slot_of_text(text)
  local crc = 0
  for i = 1, #text do
    crc = crc ~ (text:byte(i) << 8)
    for _ = 1, 8 do crc = (crc & 0x8000 ~= 0 and (crc << 1) ~ 0x1021 or crc << 1) & 0xFFFF end
  end
  return crc % 16384
end

---Whether each usual misreading of the key leads to another node, as does sending it to the first node.
---@param key string
---@return boolean
local function exposes_misreadings(key)
  local parts = { (key:gsub(utf8.charpattern, function(character) return string.char(utf8.codepoint(character) & 0xFF) end)) }
  for _, pattern in ipairs { "^(.*)$", "{(.*)}", ".*{(.-)}", "{(.-)}", "{([^{}]+)}", "{([^}]+)}", "{(.*)$", "^(.-)}" } do
    parts[#parts + 1] = key:match(pattern)
  end
  for _, part in ipairs(parts) do
    local slot = slot_of_text(part)
    if slot ~= slot_of(key) and c:owner(slot) == owner(key) then return false end
  end
  return owner(key) ~= c.n1
end

local KEY_FORMS = {
  { "user:#", "The slot is the CRC16 (XMODEM) of the key, modulo 16384. Look up its owner in your slot map." },
  { "grüße:#", "Hash the key's UTF-8 bytes, not its characters." },
  { "cart:{u#}:items", "If a key has a hash tag, hash only the text between its first { and the next }." },
  { "{a#}:{b#}", "Only the first hash tag counts, and it ends at the first }." },
  { "x{{a#}}", "The hash tag begins after the first {, even if another { follows." },
  { "x{}{a#}", "If the first hash tag is empty, hash the whole key." },
  { "x{a#", "If no } follows the {, hash the whole key." },
  { "x}y{a#}", "Look for the } only after the first {." },
}

local function slots_and_tags()
  local keys, used = {}, {}
  for i, form in ipairs(KEY_FORMS) do
    keys[i] = find_key(form[1], exposes_misreadings)
    used[i] = neighbour(keys[i])
  end
  local away = key_on(c.n1)
  use(away, table.unpack(used)) -- so a client may also learn its map from MOVED
  for i, key in ipairs(keys) do
    demand("GET " .. away, plant(away)) -- so a client cannot just stay with its last node
    given(("The key %s is in slot %d, on %s. You have used that slot before."):format(key, slot_of(key), owner(key).name), KEY_FORMS[i][2])
    local value = plant(key)
    if request("GET " .. key).MOVED > 0 then fail("You sent the request to a node that does not own the slot.") end
    check_answer(value)
  end
end

-- Stage 2

local function moved()
  local key, away = key_on(c.n2), key_on(c.n1)
  use(key, away)
  assert(c:move_slot(slot_of(key), c.n3))
  settle()
  given(("Slot %d has moved from n2 to n3."):format(slot_of(key)), "After MOVED, send the request to the node that the reply names.")
  local before = read_counters()
  for _ = 1, 10 do
    demand("GET " .. key, plant(key))
    demand("GET " .. away, plant(away))
  end
  local activity = activity_since(before)
  last = { line = "20 GETs, 10 of them for that slot", answer = "the right values", activity = activity }
  if activity.MOVED > 2 then
    fail(("You were redirected %d times; 2 are allowed."):format(activity.MOVED), "MOVED is permanent: store the new owner in your slot map.")
  elseif activity.map > 9 then
    fail(("You loaded the slot map %d times; 9 are allowed."):format(activity.map), "Keep the map, and reload it only after MOVED or a failure.")
  end
end

-- Stage 3

local function ask_and_tryagain()
  local gone = key_on(c.n1)
  local stays, slot = neighbour(gone), slot_of(gone)
  use(gone, stays)
  local values = { [gone] = plant(gone), [stays] = plant(stays) }
  c.n2:setslot(slot, "importing", c.n1)
  c.n1:setslot(slot, "migrating", c.n2)
  assert(c.n1:migrate(c.n2, gone))
  local text = ("Slot %d is moving from n1 to n2. %s has moved; %s has not."):format(slot, gone, stays)
  for _, case in ipairs {
    { gone, "You sent the request to n2 without ASKING.", "After ASK, send ASKING and then the request, on one connection to the named node." },
    { stays, "You sent the request to n2, although n1 still owns the slot.", "ASK holds for one request. Do not store it in your slot map." },
    { gone, "You sent the request to n2 without a new ASKING.", "ASKING holds for one request. Send it again after each ASK." },
  } do
    given(text, case[3])
    local activity = request("GET " .. case[1])
    if activity.MOVED > 0 or (case[1] == stays and activity.ASKING > 0 and last.answer ~= values[stays]) then fail(case[2]) end
    check_answer(values[case[1]])
  end

  given(text .. " The move ends after your third TRYAGAIN.", "After TRYAGAIN, pause and send the same request again.")
  local is_open = true
  local activity = request("MGET " .. gone .. " " .. stays, function(so_far)
    if so_far.TRYAGAIN < 3 or not is_open then return end
    is_open = false
    assert(c.n1:migrate(c.n2, stays))
    c.n2:setslot(slot, "node", c.n2)
    c.n1:setslot(slot, "node", c.n2)
  end)
  check_answer(values[gone] .. " " .. values[stays])
  if is_open and activity.data > 1 then fail("You split the MGET, so it was not atomic.", "Send the keys in one MGET, and repeat it after TRYAGAIN.") end
  settle()
end

-- Stage 4

---Stores a new value, and waits until the replica has it.
---@param key string
---@return string value
local function plant_replicated(key)
  local value = plant(key)
  wait "50ms"
  return value
end

---@param key string
---@param failed Node
---@return string name
local function wait_for_successor(key, failed)
  assert(wait_until(function() return owner(key) and owner(key) ~= failed and c:converged() end, "30s"), "no failover")
  return owner(key).name
end

---The replica of n3 takes over only when the client has been refused for 3 s.
---@param key string a key of n2
local function cluster_down(key)
  local value, successor = plant_replicated(key), c:replicas_of(c.n3)[1]
  successor:call("CONFIG", "SET", "cluster-replica-no-failover", "yes")
  c.n3:kill()
  given("n3 has crashed, so the whole cluster is down for some seconds.", "After CLUSTERDOWN, pause and retry, for up to 10 s.")
  assert(wait_until(function() return c.n2:state() ~= "ok" end, "30s"), "the cluster stays up")
  local refusals, asked, is_hasty, is_held = {}, now(), false, true
  request("GET " .. key, function(so_far)
    local sample = now()
    for i = #refusals + 1, so_far.CLUSTERDOWN do refusals[i] = sample end
    -- A refusal is seen up to 50 ms late, so these 21 came within 200 ms.
    is_hasty = is_hasty or (#refusals > 20 and refusals[#refusals] - refusals[#refusals - 20] < duration "150ms")
    if is_held and (sample - (refusals[1] or sample) > duration "3s" or sample - asked > duration "6s") then
      is_held = false
      successor:failover { force = true }
    end
  end)
  if is_hasty then fail("You retried more than 20 times within 200 ms.", "Pause at least 20 ms before each retry.") end
  check_answer(value)
end

local function failover_and_backoff()
  local keys = { key_on(c.n1), key_on(c.n2), key_on(c.n3) }
  use(table.unpack(keys))
  local value = plant_replicated(keys[1])
  c.n1:kill()
  given(("n1, your first address, has crashed. %s has taken over."):format(wait_for_successor(keys[1], c.n1)),
    "When a connection fails, load the slot map from any other node, and retry.")
  demand("GET " .. keys[1], value)

  use(keys[2])
  cluster_down(keys[2])
  wait_for_successor(keys[3], c.n3)

  use(keys[2])
  value = plant_replicated(keys[2])
  c.n2:freeze()
  given(("n2 hangs, with its connections open. %s has taken over."):format(wait_for_successor(keys[2], c.n2)),
    "Abandon a silent node after at most 2 s, also when you load the slot map. Then ask another node for the map.")
  demand("GET " .. keys[2], value)
  c.n2:thaw()
  settle()
end

-- Stage 5

local function lost_reply()
  local from, to = table.unpack(c:primaries())
  local key = key_on(from)
  use(key_on(to), key)
  assert(from:call("SET", key, 40))
  demand("INCR " .. key, "41")
  assert(c:move_slot(slot_of(key), to))
  settle()
  given("The counter is 41, and its slot has moved.", "A redirected INCR was not executed, so send it again.")
  demand("INCR " .. key, "42")

  drop_reply { from = to }
  given(to.name .. " executes the next request, but resets the connection instead of replying.", "GET is safe to repeat, so reconnect and retry it.")
  demand("GET " .. key, "42")

  drop_reply { from = to, writes_only = true }
  given("The counter is 42. " .. to.name .. " executes the next write, but resets the connection instead of replying.",
    "If you have sent INCR and get no reply, do not send it again. Answer UNKNOWN.")
  request("INCR " .. key)
  local count = tonumber((to:call("GET", key)))
  if count > 43 then fail(("You sent INCR again, so the counter is now %d."):format(count)) end
  check_form "43"
  if count < 43 then fail("No node executed the INCR.", "Send it once. After a reset, open a new connection first.") end
  if last.answer ~= "43" and not last.answer:find "^UNKNOWN" then fail("The INCR took effect, so the answer is UNKNOWN or 43.") end

  given("The counter is 43, and the cluster is healthy.", "After a reset, close the connection and open a new one.")
  demand("INCR " .. key, "44")
end

-- The stages

local STAGES = {
  { "Slots and tags", slots_and_tags, lesson = "slotscope view 4 (hash slots), slotscope view 20 (hash tags)" },
  { "MOVED", moved, lesson = "slotscope view 7 (the slot map and MOVED)" },
  { "ASK and TRYAGAIN", ask_and_tryagain, lesson = "slotscope view 13 (a slot moves)" },
  { "Failover and backoff", failover_and_backoff, lesson = "slotscope view 9 (failover), slotscope view 23 (retries)" },
  { "A lost reply", lost_reply, lesson = "slotscope view 23 (which requests are safe to repeat)" },
}
assert(only == 0 or STAGES[only], "--set stage: expected a number from 1 to " .. #STAGES)

---@param stage table
---@return boolean passed
local function grade(stage)
  local passed, failure = pcall(stage[2])
  if passed then return expect(true, "%s", stage[1]) end
  if type(failure) ~= "table" then error(failure, 0) end
  local rows = {
    failure.wrong, "given    " .. situation, "asked    " .. last.line,
    "cluster  " .. last.activity.text, "answer   " .. (last.answer or "(none)"),
  }
  if failure.fix then
    rows[#rows + 1] = "fix      " .. failure.fix
    rows[#rows + 1] = "lesson   " .. stage.lesson
    say("%s", failure.fix)
  end
  return expect(false, "%s", table.concat(rows, "\n"))
end

local failed -- the stages after it are only named, and so count as skipped
for number, stage in ipairs(STAGES) do
  if only == 0 or only == number then
    local name = number .. " " .. stage[1]
    step("%s", name)
    if not failed and not grade(stage) then failed = name end
  end
end
if failed then step("%s", failed) end -- a window shows the last step
