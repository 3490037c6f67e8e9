-- A pause for each purpose, and data that stand still meanwhile (protocol.md §7).
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", repl_diskless_sync_delay = 0, repl_ping_replica_period = "1000s" }
c:create()
wait "5s"
local primary, heir = c.n1, c:replicas_of(c.n1)[1]

-- Nothing expires in a pause, neither by itself nor when somebody asks for it.
primary:call("SET", "{06S}gone", "1", "PX", "300")
primary:call("CLIENT", "PAUSE", "2000", "WRITE")
local before = primary:offset()
wait "1s"
expect(primary:call("GET", "{06S}gone") == nil, "an expired key is hidden")
expect(primary:call "DBSIZE" == 1 and primary:offset() == before, "and stays until the pause is over")
wait "1500ms"
expect(primary:call "DBSIZE" == 0 and primary:offset() > before, "then it goes")

local served -- how long the last write waited, once it had its reply
local function write(value)
  local asked = now()
  served = nil
  spawn(function()
    primary:call("SET", "{06S}x", value)
    served = now() - asked
  end)
end

-- The longer time and the stricter kind count for one purpose.
primary:call("CLIENT", "PAUSE", "300", "ALL")
write "1"
wait "1s"
expect(served and served >= "300ms" and served < "500ms", "300 ms, not %s", served or "more")

-- What CLIENT PAUSE holds is still held when a manual failover is over, here one that found no majority.
local wall = cut(c.n2, heir)
local other = cut(c.n3, heir)
primary:call("CLIENT", "PAUSE", "9000", "WRITE")
heir:call "CLUSTER FAILOVER"
write "2"
wait "6s"
expect(not served, "the failover gave up after 5 s, the pause of the client goes on")
wait "4s"
expect(served and served >= "8900ms", "until its own end")

-- And CLIENT UNPAUSE does not end the pause of a failover.
heir:call "CLUSTER FAILOVER"
wait "100ms"
expect(primary:call "CLIENT UNPAUSE" == "OK", "there was nothing to end")
write "3"
wait "2s"
expect(not served, "writes still wait for the failover")
wait "4s"
expect(served, "which gives up after 5 s")
wall:heal()
other:heal()
