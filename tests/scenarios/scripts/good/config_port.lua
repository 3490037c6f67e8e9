-- CONFIG SET port (protocol.md §4.5): real servers (7.0.15) do the same in each step.
local c = cluster { primaries = 3, node_timeout = "2s" }
c:create()
wait "2s"
local function line_of(viewer, node) return ("\n" .. viewer:nodes()):match("\n" .. node:id() .. " ([^\n]*)") end

expect(c.n1:call("CONFIG", "SET", "port", "7001") == "OK" and c.n1:call("CONFIG", "GET", "port")[2] == "7001", "it listens there")
expect(line_of(c.n1, c.n1):find "^10.0.0.1:6379@16379 myself", "its own line stays")
wait "4s"
expect(line_of(c.n2, c.n1):find "^10.0.0.1:7001@17001 master %- [1-9].* disconnected", "the others look for its bus at 17001, and nobody is there")
expect(c.n1:state() == "ok" and c.n2:state() == "ok", "it pings them, so nobody suspects it")
local shop = c:client { name = "shop", rate = 20 }
wait "5s"
expect(shop.acked > 0, "clients find it")

c.n1:restart()
wait "5s"
expect(line_of(c.n2, c.n1):find "^10.0.0.1:6379@16379 master" and c:converged(), "redis.conf still has the old one")
c.n1:call("CONFIG", "SET", "port", "7001")
c.n1:call "CONFIG REWRITE"
c.n1:restart()
wait "5s"
expect(line_of(c.n2, c.n1):find "^10.0.0.1:7001@17001 master" and c:converged(), "now it has the new one, and the bus follows")

local d = node { name = "d", conf = "port 7000" }
wait "1s"
d:restart { ip = "10.0.0.1" }
wait "1s"
local _, wrong = d:call("CONFIG", "SET", "port", "7001")
expect(wrong == "ERR CONFIG SET failed (possibly related to argument 'port') - Unable to listen on this port. Check server logs.", "%s", wrong)
