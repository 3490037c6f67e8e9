-- cluster-announce-hostname and cluster-preferred-endpoint-type (protocol.md §3.4, §9.3). Real servers (7.0.15) answer the same in each step.
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s" }
c:create()
wait "8s"

local function line_of(viewer, node) return ("\n" .. viewer:nodes()):match("\n" .. node:id() .. " (%S+)") end
local function set(node, ...) expect(node:call("CONFIG", "SET", ...) == "OK", "CONFIG SET") end
local function moved() local _, err = c.n2:call("GET", "{06S}") return err end
local function entry() return c.n2:call("CLUSTER", "SLOTS")[1][3] end

step "A name spreads with the pings"
set(c.n1, "cluster-announce-hostname", "one.example")
expect(line_of(c.n1, c.n1) == "10.0.0.1:6379@16379,one.example", "its own line has it at once")
expect(line_of(c.n2, c.n1) == "10.0.0.1:6379@16379", "the others do not")
expect(wait_until(function()
  for _, node in ipairs(c.nodes) do if line_of(node, c.n1) ~= "10.0.0.1:6379@16379,one.example" then return false end end
  return true
end, "3s"), "a moment later they do")
expect(not c.n2:conf():find "one.example", "nobody saves nodes.conf for that")

step "Where clients are sent"
expect(moved() == "MOVED 0 10.0.0.1:6379" and entry()[1] == "10.0.0.1" and entry()[4][1] == "hostname" and entry()[4][2] == "one.example", "ip")
set(c.n2, "cluster-preferred-endpoint-type", "hostname")
expect(moved() == "MOVED 0 one.example:6379" and entry()[1] == "one.example" and entry()[4][1] == "ip" and entry()[4][2] == "10.0.0.1", "hostname")
local _, nameless = c.n2:call("GET", "foo")
expect(nameless == "MOVED 12182 ?:6379", "a node without a name: %s", nameless)
set(c.n2, "cluster-preferred-endpoint-type", "unknown-endpoint")
expect(moved() == "MOVED 0 :6379" and not entry()[1] and #entry()[4] == 4, "unknown-endpoint: where you are, at another port")

step "Clients look names up, and find a node that has moved"
for i, node in ipairs(c.nodes) do set(node, "cluster-announce-hostname", "n" .. i .. ".example", "cluster-preferred-endpoint-type", "hostname") end
wait "3s"
local shop = c:client { name = "shop", rate = 20 }
wait "5s"
expect(shop.acked > 0 and shop.failed == 0, "%d writes", shop.acked)
local conf = "cluster-announce-hostname n1.example\ncluster-preferred-endpoint-type hostname\ncluster-node-timeout 2000\n"
c.n1:restart { ip = "10.0.9.1", conf = conf }
wait "10s"
local before, failed = shop.acked, shop.failed
wait "5s"
expect(shop.acked > before and shop.failed == failed, "the name leads to the new address")

step "A node that says no name any more has none"
set(c.n3, "cluster-announce-hostname", "")
expect(wait_until(function() return line_of(c.n2, c.n3) == "10.0.0.3:6379@16379" end, "3s"), "forgotten")
