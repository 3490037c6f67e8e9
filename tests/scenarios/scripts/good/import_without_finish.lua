-- A Valkey replica has the imported keys and has heard of the takeover, but the end of the import is still in the stream (§13.6).
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", formed = true, profile = "valkey-9.1" }
local replica = c:replicas_of(c.n2)[1]
c:set("{b}1", "kept")
link(c.n1, c.n2, { latency = "50ms" })
local move = c:move_slot(slot_of "b", c.n2, { atomic = true, background = true })
expect(wait_until(function() return lab.value("{b}1", replica) end, "5s"), "the replica receives the key")
delay_message { from = c.n2, to = replica, kind = "REPL", by = "1min" }
expect(move:wait(), "the migration succeeds")
wait "1s"
expect(replica:owner(slot_of "b") == c.n2, "the replica has heard of the takeover")
expect(replica:offset() < c.n2:offset(), "it lacks the end of the stream")
c.n2:power_off()
wait "10s"
expect(c:owner(slot_of "b") == replica and c:get "{b}1" == "kept", "the promoted replica keeps the key")
