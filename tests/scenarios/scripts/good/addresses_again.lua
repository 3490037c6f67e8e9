-- Addresses that somebody else has later, old files, and a firewall meanwhile (protocol.md §4.5, §2.7). Real servers (7.0.15), each in a
-- network namespace of its own, do the same in the first step.
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s" }
c:create()
wait "8s"
local function line_of(viewer, node) return ("\n" .. viewer:nodes()):match("\n" .. node:id() .. " ([^\n]*)") end

step "Two nodes that swap their addresses lose each other for good; all others find both"
c.n1:kill()
c.n2:kill()
c.n1:restart { ip = "10.0.0.102" }
c.n1:kill()
c.n2:restart { ip = "10.0.0.1" }
c.n1:restart { ip = "10.0.0.2" }
wait "60s"
expect(line_of(c.n1, c.n2):find "^:0@0 master,noaddr" and line_of(c.n2, c.n1):find "^:0@0 master,noaddr", "no address, on either side")
for i = 3, 6 do
  expect(line_of(c[i], c.n1):find "^10.0.0.2:6379@" and line_of(c[i], c.n2):find "^10.0.0.1:6379@", "%s knows both", c[i])
  expect(c[i]:state() == "ok", "and is well")
end
local _, moved = c.n1:call("GET", "user:1")
expect(moved == "MOVED 10778 :0", "n1 sends clients of n2 nowhere: %s", moved)
c.n1:meet(c.n2)
expect(wait_until(function() return line_of(c.n1, c.n2):find "^10.0.0.1:6379@" and line_of(c.n2, c.n1):find "^10.0.0.2:6379@" end, "10s"), "MEET mends it")

step "A rule closes the bus ports to new connections: nobody sees it, until all restart"
local wall = firewall(c, { port = "bus", new_only = true })
wait "60s"
for _, node in ipairs(c.nodes) do expect(node:state() == "ok", "%s is well", node) end
c:restart_all()
wait "60s"
for _, node in ipairs(c.nodes) do expect(node:state() == "fail", "%s is alone", node) end
wall:heal()
expect(wait_until(function() for _, node in ipairs(c.nodes) do if node:state() ~= "ok" then return false end end return true end, "20s"),
  "nobody has to repair anything")

step "All restart with new addresses behind a closed bus port: opening it is not enough"
wall = firewall(c, { port = "bus" })
c:restart_all { new_addresses = true }
wait "10s"
wall:heal()
wait "60s"
for _, node in ipairs(c.nodes) do expect(node:state() == "fail", "%s looks for the others where they were", node) end
for i = 2, #c do c.n1:meet(c[i]) end
expect(wait_until(function() for _, node in ipairs(c.nodes) do if node:state() ~= "ok" then return false end end return true end, "30s"), "MEET")

step "One that restarts with a new address behind its closed bus port is heard all the same: it pings the others"
wall = firewall(c.n6, { port = "bus" })
c.n6:restart { ip = "10.0.9.6" }
wait "10s"
expect(line_of(c.n1, c.n6):find "^10.0.9.6:6379@16379 %a+ ", "n1 knows the address, and suspects nobody: %s", line_of(c.n1, c.n6))
wall:heal()

step "Ports of another redis.conf"
local d = node { name = "d", conf = "port 7000" }
wait "1s"
d:restart { conf = "port 7001\ncluster-port 7501" }
wait "1s"
expect(d.port == 7001 and d:nodes():find(":7001@7501 myself", 1, true), "it listens there")
d:restart { conf = "port 7002" }
wait "1s"
expect(d.port == 7002 and d:nodes():find(":7002@17002 myself", 1, true), "and there")
