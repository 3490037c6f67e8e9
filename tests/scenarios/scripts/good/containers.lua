-- publish: containers behind one machine, seen from inside and from outside.
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s" }
c:create()
wait "8s"
local inside = c:client { name = "inside", rate = 20 }
publish({ c.n1, c.n2, c.n3, c.n4, c.n5, c.n6, inside }, { ip = "192.0.2.10", port = 7001 })
local outside = c:client { name = "outside", rate = 20 }

step "The nodes announce their own addresses: a client outside reaches one, and is sent to where it has no way"
wait "15s"
expect(c:converged() and inside.failed == 0 and inside.acked > 0, "inside all is well")
expect(outside.acked == 0 and outside.failed > 0, "outside nobody gets an answer: %d writes, %d failures", outside.acked, outside.failed)
outside:stop()

step "They announce the published ones: all reach all"
local function announce(first)
  for i, node in ipairs(c.nodes) do
    local ip, port, bus_port = "192.0.2.10", first + i, first + 10000 + i
    node:call("CONFIG", "SET", "cluster-announce-ip", ip, "cluster-announce-port", port, "cluster-announce-bus-port", bus_port)
  end
end
announce(7000)
wait "10s"
local late = c:client { name = "late", rate = 20 }
wait "10s"
expect(c:converged() and late.acked > 0 and late.failed == 0, "outside")
expect(c.n4:replication() == "connected" and inside.acked > 0, "inside")
local _, moved = c.n2:call("GET", "{06S}")
expect(moved == "MOVED 0 192.0.2.10:7001", "%s", moved)

step "A port that is not published is refused: of each two nodes, the one that heard first has lost the other"
announce(8000)
wait "10s"
local up = 0
for _, a in ipairs(c.nodes) do for _, b in ipairs(c.nodes) do up = up + (a ~= b and a:sees(b).connected and 1 or 0) end end
expect(up == 15 and c.n1:state() == "ok", "%d of 30 connections stand, and all know that all live", up)

step "Without hairpin the machine does not let its containers back in: nodes that announce its address do not find each other"
local d = {}
for i = 1, 3 do
  d[i] = node { name = "d" .. i, conf = ("cluster-announce-ip 192.0.2.11\ncluster-announce-port %d\ncluster-announce-bus-port %d\n"):format(7000 + i, 17000 + i) }
end
publish(d, { ip = "192.0.2.11", port = 7001, hairpin = false })
d[1]:meet(d[2])
d[1]:meet(d[3])
wait "30s"
expect(d[2]:info().cluster_known_nodes == 1 and d[3]:info().cluster_known_nodes == 1, "MEET arrives, and nobody can answer it")

expect(not pcall(publish, d, { ip = "192.0.2.12" }), "twice")
expect(not pcall(publish, d), "where?")
local e = node { name = "e" }
expect(not pcall(publish, e, { ip = "example.org" }) and not pcall(publish, e, { ip = "192.0.2.11", port = 7002 }), "no IP; a port that d2 has")
