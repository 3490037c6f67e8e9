-- Plays a story of tests/real/versions/cases on virtual nodes; versions.sh puts it before this file, as the text `story`.
--
-- A story has a step a line. There are six nodes, and n4, n5, n6 are the replicas of n1, n2, n3. Each shard has 100 keys.
--   create VERSION [DIRECTIVE VALUE ...]
--   stop N    kill N    start N VERSION    its process: SHUTDOWN, kill -9, a start with the files that are there
--   remove N    wipe N                     its dump.rdb and its append-only file; all its files
--   write    written                       a client writes new keys; what it has seen. Its keys are deleted afterwards
--   knows N    info N FIELD ...            how many nodes it knows; these fields of INFO
--   shards N                               how many shards it lists
--   call N WORD ... [; WORD ...]           the replies on one connection. @n2 is the ID of n2, and :n2 its address and port
--   show [N ...]                           role, keys and open slots
--   log N                                  what it has logged about RDB formats since the last look
--   wait SECONDS
-- Lines that begin with "= " are what real servers did (real.py).
local TAGS = { "{bar}", "{c}", "{foo}" }
local ABOUT_FORMATS = { "Can't handle RDB", "Wrong signature", "Fatal error loading", "Failed trying to load" }
local c, writer
local logs = {}

on("logged", function(e)
  for _, words in ipairs(ABOUT_FORMATS) do
    if e.text:find(words, 1, true) then table.insert(logs[e.node], e.text) end
  end
end)

local steps = {}

-- The stories name lines, and were recorded on these patches.
local RECORDED = { ["redis-7.2"] = 11, ["redis-7.4"] = 7, ["redis-8.0"] = 2, ["redis-8.6"] = 2, ["redis-8.8"] = 0,
                   ["valkey-7.2"] = 7, ["valkey-8.0"] = 1, ["valkey-8.1"] = 1, ["valkey-9.0"] = 3, ["valkey-9.1"] = 0 }
local function release(version) return RECORDED[version] and version .. "." .. RECORDED[version] or version end

function steps.create(version, ...)
  local options = { primaries = 3, replicas = 1, node_timeout = "2s", repl_diskless_sync_delay = 0, profile = release(version) }
  local conf = table.concat({ ... }, " "):gsub("(%S+ %S+) ?", "%1\n")
  options.conf = conf
  c = cluster(options)
  for i, each in ipairs(c.nodes) do
    logs[each] = {}
    each:set_config_epoch(i)
    each:meet(c.n1)
  end
  c.n1:addslotsrange(0, 5460)
  c.n2:addslotsrange(5461, 10922)
  c.n3:addslotsrange(10923, 16383)
  wait "4s"
  for i = 1, 3 do c[i + 3]:replicate(c[i]) end
  wait "3s"
  for i, tag in ipairs(TAGS) do
    for k = 0, 99 do c[i]:call("SET", tag .. k, k) end
  end
  wait "2s"
end

function steps.wait(seconds) wait(seconds .. "s") end
function steps.kill(name) c[name]:kill() end
function steps.remove(name) c[name]:delete_data() end
function steps.wipe(name) c[name]:wipe() end

function steps.stop(name)
  c[name]:call "SHUTDOWN"
  wait_until(function() return c[name]:status() == "dead" end, "15s")
end

function steps.start(name, version)
  c[name]:restart { profile = release(version) }
  wait "30ms"
end

function steps.write()
  writer = c:client { rate = 400, keys = "w{1..1000000}", in_order = true, pause = "10ms", attempts = 1000 }
end

function steps.written()
  writer:stop()
  wait "100ms"
  local lost = writer:ledger().lost > 0
  for i = 1, writer.begun do c:call("DEL", "w" .. i) end
  return { ("%s lost; the slowest took %s"):format(lost and "some writes are" or "no write is",
    writer.slowest >= duration "1s" and "a second or more" or "less than a second") }
end

local function shown(node)
  if node:status() ~= "running" then return node.name .. " does not run" end
  local role = "primary"
  if node:role() == "replica" then
    role = ("replica of %s %s a link"):format(node:primary(), node:replication() == "connected" and "with" or "without")
  end
  local parts = { node.name .. " " .. role, node:call "DBSIZE" .. " keys" }
  for mark in node:nodes():gmatch "%[(%d+%-[<>]%-)" do parts[#parts + 1] = mark end
  return table.concat(parts, ", ")
end

function steps.show(...)
  local lines = {}
  for i, name in ipairs(... and { ... } or { "n1", "n2", "n3", "n4", "n5", "n6" }) do lines[i] = shown(c[name]) end
  return lines
end

function steps.log(name)
  local lines, seen = {}, {}
  for _, line in ipairs(logs[c[name]]) do
    if not seen[line] then lines[#lines + 1], seen[line] = line, true end
  end
  logs[c[name]] = {}
  return lines
end

function steps.knows(name) return { tostring(select(2, c[name]:nodes():gsub("%x+ %S+@", ""))) } end
function steps.shards(name) return { tostring(#c[name]:call "CLUSTER SHARDS") } end

function steps.info(name, ...)
  local text, values = c[name]:call "INFO", {}
  for i, field in ipairs { ... } do values[i] = text:match("\n" .. field .. ":([^\r]*)") or "nil" end
  return { table.concat(values, " ") }
end

local function flat(reply)
  if type(reply) ~= "table" then return tostring(reply or nil) end
  local parts = {}
  for i, each in ipairs(reply) do parts[i] = flat(each) end
  return "[" .. table.concat(parts, " ") .. "]"
end

local function reply_to(connection, line)
  local words = {}
  for word in line:gmatch "%S+" do
    local sign, other = word:match "^([@:])(n%d)$"
    if sign == ":" then words[#words + 1] = c[other].ip end
    words[#words + 1] = sign == "@" and c[other]:id() or sign == ":" and c[other].port or word
  end
  local reply, wrong = connection:call(table.unpack(words))
  if words[1] == "DUMP" then reply = reply:gsub(".", function(byte) return ("%02x"):format(byte:byte()) end) end
  return wrong and "-" .. wrong:gsub("^(ASK %d+) .*", "%1") or flat(reply)
end

function steps.call(name, ...)
  local connection, replies = c[name]:connect(), {}
  for line in table.concat({ ... }, " "):gmatch "[^;]+" do replies[#replies + 1] = reply_to(connection, line) end
  connection:close()
  return replies
end

for line, results in (story .. "\n"):gsub("\n= ", "\t"):gmatch "([^\t\n]*)\t?([^\n]*)\n" do
  local words = {}
  for word in line:gmatch "%S+" do words[#words + 1] = word end
  if words[1] and words[1] ~= "#" then
    local got = table.concat(steps[words[1]](table.unpack(words, 2)) or {}, "\t")
    if got ~= "" or results ~= "" then expect(got == results, "%s: real servers \"%s\", virtual nodes \"%s\"", line, results, got) end
  end
end
