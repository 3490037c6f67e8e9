-- Addresses that change at a restart (protocol.md §4.5). Real servers on loopback (7.0.15) do the same in each step.
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s" }
c:create()
wait "3s"

local function line_of(viewer, node) return ("\n" .. viewer:nodes()):match("\n" .. node:id() .. " (%S+)") end
local function all_know(node)
  for _, viewer in ipairs(c.nodes) do
    if viewer ~= node and line_of(viewer, node) ~= node.ip .. ":" .. node.port .. "@" .. node.port + 10000 then return false end
  end
  return true
end

step "A node that comes back at another address finds the others, and they take its address from its PINGs"
c.n1:restart { ip = "10.0.9.1" }
expect(c.n1.ip == "10.0.9.1" and c.n1.port == 6379, "a script sees the new address")
expect(wait_until(function() return all_know(c.n1) and c:converged() end, "10s"), "all know it")
expect(line_of(c.n1, c.n1) == "10.0.0.1:6379@16379", "its own line keeps the old IP: nobody has said MEET to it")
expect(c.n1:call("CLUSTER", "SLOTS")[1][3][1] == "10.0.0.1", "and so it tells clients")
c.n1:call("SET", "{06S}", "1")
expect(wait_until(function() return c.n1:call("INFO", "replication"):find "slave0:" end, "5s"), "its replica follows it to the new address")

step "Port and bus port"
c.n2:restart { port = 7001 }
expect(wait_until(function() return all_know(c.n2) and c:converged() end, "10s"), "a new port, with the bus port 10000 higher")
expect(line_of(c.n2, c.n2) == "10.0.0.2:7001@17001", "its own line has the new ports at once")
expect(c.n2:call("CONFIG", "GET", "port")[2] == "7001", "CONFIG GET port")

step "All at once: everybody looks for everybody where nobody is"
c:restart_all { new_addresses = true }
wait "60s"
for _, node in ipairs(c.nodes) do expect(node:state() == "fail", "%s has found nobody", node) end
for i = 2, #c.nodes do c.n1:call("CLUSTER", "MEET", c.nodes[i].ip, c.nodes[i].port) end
expect(wait_until(function() return c:converged() end, "20s"), "MEET with the new addresses brings them together")
for _, node in ipairs(c.nodes) do expect(all_know(node), "all know where %s is", node) end
expect(line_of(c.n2, c.n2) == c.n2.ip .. ":7001@17001", "a MEET corrects the own IP")

step "An address that another node has later"
local old = c.n4.ip
c.n4:kill()
wait "100ms"
c.n5:restart { ip = old }
expect(c.n4.ip ~= old, "a node that is down has lost its address")
expect(wait_until(function() return c.n1:nodes():find(c.n4:id() .. " :0@0 slave,noaddr", 1, true) end, "10s"),
  "another node answers there: the record loses its address")
c.n4:restart()
expect(wait_until(function() return all_know(c.n4) and c:converged() end, "20s"), "it comes back with a new one")

step "... or a node of another cluster: nobody suspects the old primary, and its replica copies the stranger's data"
local other = cluster { primaries = 3, node_timeout = "2s", prefix = "m" }
other:create()
c.n1:call("SET", "{06S}", "1")
wait "1s"
expect(c.n5:call("DBSIZE") == 1, "the replica has the key")
old = c.n1.ip
c.n1:kill()
other[1]:restart { ip = old }
wait "30s"
expect(c.n2:nodes():find(c.n1:id() .. " :0@0 master,noaddr", 1, true) and c.n2:state() == "ok", "no FAIL, no failover, cluster_state:ok")
expect(c.n5:role() == "replica" and c.n5:call("DBSIZE") == 0, "the replica has thrown its copy away")
expect(other:converged(), "the other cluster is well")
expect(not other[1]:sees(c.n2) and not c.n2:sees(other[1]), "the two stay apart")
