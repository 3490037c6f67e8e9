-- A full disk does to a node what it does to a redis-server 7.0.15 (protocol.md §2.10): each case was seen on real servers.
-- Keys with {06S} are in slot 0, which n1 owns.
local words = ""
on("logged", function(e) words = words .. e.text .. "\n" end)

local number = 0
local function start(conf)
  number = number + 1
  local c = cluster { name = "c" .. number .. "_", primaries = 3, replicas = 1, node_timeout = "2s", formed = true,
                      conf = "repl-diskless-sync-delay 0\n" .. (conf or "") }
  wait "1s"
  words = ""
  local function set(key, value)
    local _, why = c[1]:call("SET", "{06S}" .. key, value)
    return why or "OK"
  end
  return c, c[1], c:replicas_of(c[1])[1], set
end
local function logged(what) expect(words:find(what, 1, true), "logs \"%s\", not \"%s\"", what, words) end

step "a failed BGSAVE refuses writes and PING until one succeeds"
do
  local c, node, _, set = start()
  set("a", 1)
  node:fill_disk()
  expect(set("a", 2) == "OK", "nobody has noticed yet")
  node:call "BGSAVE"
  wait "1s"
  expect(set("a", 3):find "^MISCONF Redis is configured to save RDB snapshots", "writes are refused: %s", set("a", 3))
  local _, why = node:call "PING"
  expect(why:find "^MISCONF", "and so is PING: %s", why)
  _, why = node:call("EVAL", "return redis.call('SET', KEYS[1], 1)", "1", "{06S}a")
  expect(why:find "^MISCONF", "and a script that writes: %s", why)
  expect(node:call "GET {06S}a" == "2" and c:owner(0) == node, "reads go on, and so nobody takes over")
  node:free_disk()
  wait "10s"
  expect(set("a", 4):find "^MISCONF", "room alone is not enough")
  node:call "BGSAVE"
  wait "1s"
  expect(set("a", 4) == "OK", "it has saved")
end

step "save points try again after 6 s"
do
  local _, node, _, set = start "save 1 1"
  node:fill_disk()
  set("a", 1)
  wait "3s"
  expect(set("a", 2):find "^MISCONF", "refused")
  node:free_disk()
  expect(wait_until(function() return set("a", 2) == "OK" end, "7s"), "saved")
end

step "stop-writes-on-bgsave-error no"
do
  local _, node, _, set = start "stop-writes-on-bgsave-error no"
  node:fill_disk()
  node:call "BGSAVE"
  wait "1s"
  expect(set("a", 1) == "OK", "written")
end

step "a replica cannot refuse a write, and ends"
do
  local _, _, replica, set = start()
  replica:fill_disk()
  replica:call "BGSAVE"
  wait "1s"
  expect(replica:status() == "running", "as long as nobody writes")
  set("a", 1)
  wait "100ms"
  expect(replica:status() == "dead", "it crashes")
  logged "Replica was unable to write command to disk."
  _, _, replica, set = start "replica-ignore-disk-write-errors yes"
  replica:fill_disk()
  replica:call "BGSAVE"
  wait "1s"
  set("a", 1)
  wait "100ms"
  expect(replica:status() == "running" and replica:call "DBSIZE" == 1, "it follows all the same")
end

step "a replica without room gets no copy"
do
  local _, node, replica = start()
  replica:call "CLUSTER RESET HARD"
  replica:fill_disk()
  replica:meet(node)
  wait "3s"
  replica:replicate(node)
  wait "5s"
  expect(replica:replication() ~= "connected", "%s", replica:replication())
  logged "Write error or short write writing to the DB dump file needed for MASTER <-> REPLICA synchronization"
  replica:free_disk()
  expect(wait_until(function() return replica:replication() == "connected" end, "2s"), "as soon as there is room")
end

step "an append-only file takes what fits into its last block"
do
  local _, node, _, set = start "appendonly yes"
  set("a", 1)
  wait "2s"
  node:fill_disk()
  expect(set("b", 2) == "OK" and set("c", 3) == "OK", "a few bytes")
  expect(set("d", ("x"):rep(6000)) == "OK", "the reply leaves before anybody looks")
  wait "1s"
  expect(set("e", 1) == "MISCONF Errors writing to the AOF file: No space left on device", "%s", set("e", 1))
  local _, why = node:call "BGREWRITEAOF"
  expect(why:find "^ERR Can't execute an AOF background rewriting", "%s", why)
  node:free_disk()
  wait "1s"
  expect(set("e", 1) == "OK", "what waited is written")
  wait "2s"
  node:power_off()
  node:restart()
  node:wait_ready "10s"
  expect(#node:call "GET {06S}d" == 6000, "and read again")
end

step "with appendfsync always the process ends before it answers"
do
  local _, node, _, set = start "appendonly yes\nappendfsync always"
  node:fill_disk()
  local why = set("a", ("x"):rep(6000))
  expect(why == "connection closed" and node:status() == "dead", "%s", why)
  logged "Can't recover from AOF write error when the AOF fsync policy is 'always'. Exiting..."
  node:restart()
  wait "3s"
  expect(node:call "EXISTS {06S}a" == 0, "it was never there")
end

step "SAVE, CONFIG REWRITE and SHUTDOWN"
do
  local _, node = start()
  node:fill_disk()
  for line, reply in pairs { SAVE = "ERR", SHUTDOWN = "ERR Errors trying to SHUTDOWN. Check logs.",
                             ["CONFIG REWRITE"] = "ERR Rewriting config file: No space left on device" } do
    local _, why = node:call(line)
    expect(why == reply, "%s: %s", line, why)
  end
  expect(node:status() == "running", "it stays")
  node:call "SHUTDOWN FORCE"
  wait "100ms"
  expect(node:status() == "dead", "it ends")
end

step "nodes.conf is written in place until it needs another block"
do
  local one = node { name = "one" }
  local function add(first, last)
    local slots = {}
    for i = first, last, 2 do slots[#slots + 1] = tostring(i) end
    return one:call("CLUSTER", "ADDSLOTS", table.unpack(slots))
  end
  add(0, 1400)
  wait "1s"
  expect(#one:conf() == 3071, "%d bytes", #one:conf())
  one:fill_disk()
  expect(add(1500, 1500) == "OK" and one:call "CLUSTER SAVECONFIG" == "OK", "the block has room")
  local _, why = add(1502, 2700)
  expect(why == "connection closed" and one:status() == "dead", "%s", why)
  logged "Fatal: can't update cluster config file."
  expect(#one:conf() == 4096, "a part of the text is there")
  one:restart()
  wait "1s"
  expect(one:slots() == 914, "%d of 1302 slots are left", one:slots())
end

step "a start that has to write a file"
do
  local one = node { name = "fresh", appendonly = true }
  wait "1s"
  local nodes = one:conf()
  one:kill()
  one:wipe()
  one:fill_disk()
  one:restart()
  wait "1s"
  expect(one:status() == "dead", "a new nodes.conf")
  one:write_nodes(nodes)
  one:restart()
  wait "1s"
  expect(one:status() == "dead", "a new append-only file")
  logged "Write error writing append only file on disk: No space left on device"
  one:free_disk()
  one:restart()
  wait "1s"
  expect(one:status() == "running", "there is room")
end
