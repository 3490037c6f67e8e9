-- A wrong port, and what nodes.conf does to the migration of replicas (protocol.md §2.7, §4.1, §8.2).
local c = cluster { primaries = 3, node_timeout = "1500ms", repl_diskless_sync_delay = 0 }
c:create()
wait "1s"
c.n1:call("CLUSTER", "MEET", c.n2.ip, "1234")
wait "350ms"
local line = c.n1:nodes():match "[^\n]*handshake[^\n]*"
expect(line and line:find "disconnected", "nobody listens there: refused")
wait "2s"
expect(not c.n1:nodes():find "handshake", "after the time-out it is forgotten")

local conf = "cluster-enabled yes\ncluster-node-timeout 1500"
local a, b = node { name = "a", conf = conf }, node { name = "b", conf = conf }

-- A primary that never had a replica gets one after a restart of the replicas: nodes.conf is read line by line.
for _, n in ipairs { a, b } do n:meet(c.n1) end
wait "3s"
for _, n in ipairs { a, b } do n:replicate(c.n1) end
wait "10s"
local function home(n) return n:call("ROLE")[2] end
expect(home(a) == c.n1.ip and home(b) == c.n1.ip, "both stay before the restart")
a:kill()
b:kill()
wait "200ms"
a:restart()
b:restart()
wait "15s"
expect(home(a) ~= c.n1.ip or home(b) ~= c.n1.ip, "one moves to a primary without any")
expect(home(a) == c.n1.ip or home(b) == c.n1.ip, "the other stays")
expect(c:converged(), "all agree")
