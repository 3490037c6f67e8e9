-- Large input and output end with a result or a note, never at a limit of the scenario.
local c = cluster { formed = true }
local CLI = "redis-cli -h n1 "

local function ends(line, part, wanted_status)
  local output, status, notes = terminal(line)
  local ending = output:sub(-100) .. notes:sub(-200)
  expect(ending:find(part, 1, true) and status == wanted_status, "%s: %s, status %s", line:sub(1, 60), ending, tostring(status))
end

ends(("x"):rep(1 << 20), "64 KiB", 2)
ends(("ls\n"):rep(1001), "1000 lines", 2)
ends(CLI .. "exists \\\n" .. ("b b b b b b b b \\\n"):rep(900) .. "b", "(integer) 0", 0)
ends(CLI .. "exists" .. (" b"):rep(32000), "(integer) 0", 0)
ends(("/"):rep(60000), "no command", 127)
ends("ls" .. (" | cat"):rep(8), "at most 8", 2)
ends("sleep 9999999999999999999h", "3600", 2)
ends(CLI .. "-r 1000000 ping", "at most 1000", 1)

c.n1:call("EVAL", "for i = 1, 100000 do redis.call('RPUSH', KEYS[1], i) end", 1, "bar")
ends(CLI .. "lrange bar 0 -1", '100000) "100000"', 0)
ends(CLI .. "lrange bar 0 -1 | grep -c '^9.*9$'", "1111", 0)
c.n1:call "SETRANGE b 1100000 x"
ends(CLI .. "get b", "exceeds the limit", 0)
ends(CLI .. "get b | grep -c x", "first 64 KiB of each line", 1)
at(now() + "1s", function() c.n1:call("PUBLISH", "news", ("x"):rep(70000)) end)
ends(CLI .. "subscribe news | head -4", "first 64 KiB of this message", 0)

for _, line in ipairs { "debug populate 1000000000", "DEBUG POPULATE 20 k 1000000", "-r 20 debug populate 10000", "setrange {b}big 500000000 x",
  "setbit {b}big 200000000 1", "bitfield {b}big get u8 0 set i64 '#3000000' 1", "--cluster call n1:6379 debug populate 100000",
} do ends(CLI .. line, "at most 16 MiB", 1) end
expect(c.n1:call "DBSIZE" == 2, "an oversized command is not sent")
ends(CLI .. "debug populate 100 {b}", "OK", 0)
ends(CLI .. "bitfield b get u8 200000000", "(integer) 0", 0)

c.n1:setslot(0, "migrating", c.n2)
ends(CLI .. "-c get {06S}", "100 redirects", 1)
ends(CLI .. "blpop {b}none 0", "presses Ctrl-C", 130)
ends(CLI .. "sync", "cannot act as a replica", 1)
expect(select(2, c.n1:call "SYNC") == "connection closed", "a reply that is not RESP ends the connection")
ends(CLI .. "ping", "PONG", 0)
