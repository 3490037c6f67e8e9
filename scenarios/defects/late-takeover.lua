-- Redis 8.6; --set careful=true avoids it: docs/reference/known-defects.md#late-takeover
title "A migration completes from a replaced source"

local KEY = "{b}order" -- in slot 3300
local c = cluster { primaries = 3, replicas = 1, node_timeout = "3s", formed = true, repl_diskless_sync_delay = 0 }
local promoted = c:replicas_of(c.n1)[1]
c.n1:call("SET", KEY, "open")
c.n1:call "CONFIG SET rdb-key-save-delay 600000"
if not c.n2:call "CLUSTER MIGRATION IMPORT 3300 3300" then
  c.n1:call("CLUSTER MIGRATESLOTS SLOTSRANGE 3300 3300 NODE " .. c.n2:id()) -- Valkey
end
wait "400ms"
c.n1:freeze() -- its child completes the snapshot, and the target acknowledges that
wait "1500ms"
isolate(c.n1)
c.n1:thaw() -- the partition delays its STREAM-EOF
expect(wait_until(function() return c.n2:owner(3300) == promoted and promoted:state() == "ok" end, "20s"), "the replica replaces n1")
expect(promoted:call("SET", KEY, "paid") == "OK", "the successor accepts a write")
if setting("careful", false) then c.n2:call "CLUSTER MIGRATION CANCEL ALL" end
c.n1:freeze() -- or its demotion can reset the connection first
heal()
wait_until(function() return promoted:owner(3300) == c.n2 end, "20s")
c.n1:thaw()
wait "1s"
report("write lost", c.n2:call("GET", KEY) == "open" and 1 or 0)
