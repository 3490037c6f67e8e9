-- Wall clocks that are wrong (protocol.md §2.11). What stands here was seen on real redis-servers, one of which had a clock of its own.
local made = 0
local function start(directives)
  made = made + 1
  local options = { name = "c" .. made .. "_", primaries = 3, replicas = 1, node_timeout = "2s", formed = true }
  for key, value in pairs(directives or {}) do options[key] = value end
  local c = cluster(options)
  wait "5s"
  return c
end
local function fail_time(c)
  c[2]:kill()
  return wait_until(function() return c[3]:sees(c[2]).fail end, "60s")
end

step "a clock that is put back makes a node blind for as long"
local c = start()
c[1]:set_clock { behind = "20s" }
local took = fail_time(c)
expect(took > "20s" and took < "25s", "the second voice is missing for 20 s: FAIL after %s", took)

step "one that jumps ahead does not"
c = start()
local suspected = 0
local ears = on("suspected", function() suspected = suspected + 1 end)
c[1]:set_clock { ahead = "1min" }
wait "5s"
ears:stop()
expect(suspected == 0 and c:converged(), "nobody looks dead")
took = fail_time(c)
expect(took < "5s", "FAIL after %s", took)

step "clocks that were always wrong do no harm"
c = start()
for i, node in ipairs(c.nodes) do node:set_clock { [i % 2 == 0 and "ahead" or "behind"] = duration "40min" * i } end
c:restart_all()
wait "10s"
expect(c:converged(), "%s", c:disagreement())
took = fail_time(c)
expect(took < "5s", "FAIL after %s", took)

step "keys expire by the clock of whoever is asked"
c = start()
local replica = c:replicas_of(c[1])[1]
c[1]:call "SET {06S} 1 EX 60"
expect(c[1]:call "TTL {06S}" == 60, "a minute")
c[1]:set_clock { behind = "30s" }
expect(c[1]:call "TTL {06S}" == 90, "%s s", c[1]:call "TTL {06S}")
c[1]:set_clock()
replica:set_clock { ahead = "2min" }
local conn = replica:connect()
conn:call "READONLY"
expect(conn:call "GET {06S}" == nil and c[1]:call "GET {06S}" == "1", "gone at the replica only")
c[1]:set_clock { ahead = "2min" }
expect(c[1]:call "GET {06S}" == nil, "gone")

step "a jump by more than repl-timeout breaks the link of replication"
c = start { repl_timeout = "60s" }
local synced = 0
on("repl_synced", function(e) if not e.full then synced = synced + 1 end end)
c[1]:set_clock { ahead = "50s" }
wait "3s"
expect(synced == 0, "50 s are less")
replica = c:replicas_of(c[1])[1]
replica:freeze() -- an ACK that came in between would prove that it lives
c[1]:set_clock { ahead = "2min" }
wait "1500ms"
replica:thaw()
wait "3s"
expect(synced == 1 and c:converged(), "the replica goes on where it was")
