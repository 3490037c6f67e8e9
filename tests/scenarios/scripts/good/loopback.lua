-- A loopback address leads to the sender's own machine, and both ends of the connection take it for their address.
local c = cluster { primaries = 3, node_timeout = "2s", formed = true }
local function own(n) return n:nodes():match "(%S+):%d+@%d+ myself" end
local function meet(n, ip, port)
  n:call("CLUSTER", "MEET", ip, port)
  wait "3s"
end
meet(c.n1, "127.0.0.1", 6379)
expect(own(c.n1) == "127.0.0.1", "n1 has met itself: %s", own(c.n1))
expect(not c.n2:nodes():find("127.0.0.1", 1, true), "n2 still has its real address")
meet(c.n1, c.n1.ip, 6379)
expect(own(c.n1) == c.n1.ip, "a MEET at the real address restores it: %s", own(c.n1))

local a, b = node { ip = "10.1.0.1", port = 7000 }, node { ip = "10.1.0.1", port = 7001 }
wait "1s"
meet(a, "127.0.0.1", 7001)
for _, n in ipairs { a, b } do
  expect(select(2, n:nodes():gsub("127%.0%.0%.1:700", "")) == 2, "%s lists both nodes of the machine on loopback", n.name)
end

a:call "CLUSTER ADDSLOTSRANGE 0 16383"
wait "10s"
a:call "SET b 1"
b:setslot(3300, "importing", a)
expect(a:call "MIGRATE 127.0.0.1 7001 b 0 1000" == "OK" and b:call "DBSIZE" == 1, "MIGRATE reaches the listed address")
