-- cluster-announce-ip, -port and -bus-port (protocol.md §4.5). Real servers (7.0.15), each in a network namespace of its own, do the same
-- in each step.
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s" }
c:create()
wait "8s"

local function line_of(viewer, node) return ("\n" .. viewer:nodes()):match("\n" .. node:id() .. " ([^\n]*)") end
local function all_say(node, address)
  for _, viewer in ipairs(c.nodes) do
    if not line_of(viewer, node):find(address .. " ", 1, true) then return false end
  end
  return true
end
local function set(node, ...) expect(node:call("CONFIG", "SET", ...) == "OK", "CONFIG SET") end

step "An IP at which nobody is: its own line has it at once, the others after its next PING"
set(c.n1, "cluster-announce-ip", "10.0.0.99")
expect(line_of(c.n1, c.n1):find "^10.0.0.99:6379@16379 myself", "itself")
expect(wait_until(function() return all_say(c.n1, "10.0.0.99:6379@16379") end, "5s"), "all")
wait "65s"
local _, moved = c.n2:call("GET", "{06S}")
expect(moved == "MOVED 0 10.0.0.99:6379", "clients are sent there: %s", moved)
expect(c.n1:call("CLUSTER", "SLOTS")[1][3][1] == "10.0.0.99", "CLUSTER SLOTS")
expect(c.n5:replication() ~= "connected" and c.n5:call("INFO", "replication"):find "master_host:10.0.0.99", "its replica copies no more")
for _, node in ipairs(c.nodes) do expect(node:state() == "ok" and not node:sees(c.n1).pfail, "and nobody suspects it: it pings the others") end

step "Nothing announced: it forgets its IP until the next PING"
set(c.n1, "cluster-announce-ip", "")
expect(line_of(c.n1, c.n1):find "^:6379@16379 myself", "itself")
expect(wait_until(function() return all_say(c.n1, "10.0.0.1:6379@16379") and c.n5:replication() == "connected" end, "5s"), "as before")

step "Ports"
set(c.n1, "cluster-announce-port", 7777)
expect(line_of(c.n1, c.n1):find "^10.0.0.1:7777@16379 myself" and c.n1:call("CONFIG", "GET", "port")[2] == "6379", "it keeps its IP, and listens at 6379")
expect(wait_until(function() return all_say(c.n1, "10.0.0.1:7777@16379") end, "5s"), "all")
set(c.n1, "cluster-announce-port", 0, "cluster-announce-bus-port", 7777)
wait "5s"
expect(all_say(c.n1, "10.0.0.1:6379@7777") and line_of(c.n2, c.n1):find " disconnected 0%-5460", "refused at that port")
expect(c.n5:replication() == "connected", "replication uses the other port")

step "The IP of another node: whoever looks for n1 finds n3"
set(c.n1, "cluster-announce-bus-port", 0, "cluster-announce-ip", c.n3.ip)
wait "10s"
expect(line_of(c.n2, c.n1):find "^:0@0 master,noaddr %- %d+ %d+ 3 disconnected 0%-5460", "its record has no address")
local _, lost = c.n2:call("GET", "{06S}")
expect(lost == "MOVED 0 :0", "and clients are sent nowhere: %s", lost)
set(c.n1, "cluster-announce-ip", "")
expect(wait_until(function() return all_say(c.n1, "10.0.0.1:6379@16379") end, "10s"), "found again")
expect(c.n2:sees(c.n1).epoch == 3 and c.n1:epoch() == 1, "but the others keep the epoch that n3 has told in its place")

step "In redis.conf: from the first moment on, and after a restart"
local d = node { name = "d", conf = "cluster-announce-ip 192.0.2.7\ncluster-announce-port 7001\ncluster-announce-bus-port 17001\n" }
expect(d:nodes():find(" 192.0.2.7:7001@17001 myself", 1, true), "a new node says it before anybody has asked")
d:restart()
wait "1s"
expect(d:nodes():find(" 192.0.2.7:7001@17001 myself", 1, true), "after a restart")
d:restart { conf = "cluster-announce-port 7002" }
wait "1s"
expect(d:nodes():find(" :7002@16379 myself", 1, true), "the first nodes.conf is written before the IP is set")
