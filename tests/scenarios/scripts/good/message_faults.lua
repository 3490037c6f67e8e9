-- A dropped message resets its connection, and a delayed one holds back those behind it.
local c = cluster { primaries = 3, replicas = 1, formed = true }
local primary = c:owner(slot_of "milk")
local replica
for _, each in ipairs(c.nodes) do
  if each:primary() == primary then replica = each end
end
local reader = replica:connect()
reader:call "READONLY"
wait "1500ms"

delay_message { from = primary, to = replica, kind = "REPL", by = "300ms" }
primary:call "SET milk 1"
primary:call "SET milk 2"
wait "250ms"
expect(reader:call "GET milk" == nil, "the second write waits behind the first")
wait "100ms"
expect(reader:call "GET milk" == "2", "both writes arrive after the delay")

local sync
on("repl_synced", function(e) sync = e end)
drop_message { from = primary, to = replica, kind = "REPL", skip = 1 }
primary:call "SET milk 3"
wait "10ms"
expect(reader:call "GET milk" == "3", "the first message passes")
primary:call "SET milk 4"
wait "5s"
expect(sync and sync.node == replica and not sync.full, "the reset causes a partial resynchronisation")
expect(reader:call "GET milk" == "4", "the replica has caught up")
