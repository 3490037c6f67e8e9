-- A firewall that closes one port. Real servers (7.0.15) behind one do the same in each step (make compare-addresses).
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s" }
c:create()
wait "8s"

local function flags(viewer, node) return ("\n" .. viewer:nodes()):match("\n" .. node:id() .. " %S+ (%S+)") end

step "The bus port of one node: the others ping it in vain, and hear it all the same, on the links that it has opened itself"
local wall = firewall(c.n1, { port = "bus" })
wait "10s"
for i = 2, 6 do
  expect(flags(c[i], c.n1) == "master", "%s does not suspect n1", c[i])
  expect(flags(c.n1, c[i]):match "^%a+$", "nor does n1 suspect %s", c[i])
end
expect(c.n2:nodes():match(c.n1:id() .. " %S+ master %- (%d+)") ~= "0", "its ping is not answered")
expect(c.n5:replication() == "connected", "replication uses the other port")
expect(c.n1:call("SET", "{06S}", "1") == "OK", "n1 serves")

step "Then it is no voter: the requests do not reach it"
c.n2:kill()
wait "10s"
expect(c:owner(5461) == nil, "with n3 alone there is no majority: n6 is not elected")
c.n2:restart()
wall:heal()
expect(wait_until(function() return c:converged() end, "20s"), "healed")

step "All bus ports: nobody hears anybody"
wall = firewall(c, { port = 16379 })
expect(wait_until(function() return c.n1:state() == "fail" end, "6s"), "cluster_state:fail")
wall:heal()
expect(wait_until(function() return c:converged() end, "30s"), "healed")

step "The port for clients: the cluster sees nothing amiss, and its clients and replicas are lost"
local primary, replica = c:owner(0), nil
for _, node in ipairs(c.nodes) do if node:primary() == primary then replica = node end end
local shop = c:client { name = "shop", rate = 20, keys = "{06S}{1..100}" }
wall = firewall(primary, { port = "client" })
wait "80s"
expect(replica:replication() ~= "connected" and primary:state() == "ok" and flags(replica, primary) == "master", "no failover")
expect(shop.failed > 0, "%d operations of clients failed", shop.failed)
heal()
wait "20s"
expect(replica:replication() == "connected", "a partial synchronisation mends it")

step "For one client only; a number is a port, too"
local failed = shop.failed
wall = firewall(primary, { port = primary.port, from = shop })
wait "20s"
expect(shop.failed > failed and replica:replication() == "connected", "only shop is shut out")
wall:heal()

expect(not pcall(firewall, c.n1), "which port?")
expect(not pcall(firewall, shop, { port = "client" }), "a client has none")
expect(not pcall(firewall, c.n1, { port = 80 }) and not pcall(firewall, c.n1, { port = "both" }), "there are two ports")
