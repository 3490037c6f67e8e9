-- IPv6 addresses, names and TLS ports (protocol.md §4.5).
-- tests/real/addresses/transports.py compares the replies with real servers.
local TLS = "tls-cluster yes\ntls-replication yes\n"
local function moved(c) return (select(2, c.nodes[1]:call "GET foo")) end
local function has(text, part) expect(text:find(part, 1, true), "%s is in %s", part, text:sub(1, 900)) end

-- A client writes through a reshard, a fix and a failover.
local function operate(c)
  local a, b = c.nodes[1], c.nodes[2]
  local app = c:client { rate = 50 }
  wait "1s"
  expect(a:call "SET {b}x 1" == "OK", "a key in slot 3300")
  expect(b:call("CLUSTER", "SETSLOT", 3300, "IMPORTING", a:id()) == "OK", "a slot is imported")
  expect(a:call("CLUSTER", "SETSLOT", 3300, "MIGRATING", b:id()) == "OK", "and migrated")
  has(select(2, a:call "GET {b}none"), "ASK 3300 " .. ("\n" .. a:nodes()):match("\n" .. b:id() .. " ([^@]*)"))
  expect(c:fix() and b:call "GET {b}x" == "1", "fix moves the key")
  expect(c:reshard { from = a, to = b, slots = 2 } and c:owner(0) == b, "a reshard")
  a:kill()
  expect(wait_until(function() return (c:owner(10) or a) ~= a and b:state() == "ok" end, "10s"), "a failover")
  a:restart()
  local function follows() return c:converged() and a:call "INFO replication":find "link_status:up" end
  expect(wait_until(follows, "15s"), "it follows")
  expect(c:explain().healthy, "the diagnosis finds nothing: %s", c:explain())
  app:stop()
  expect(app:measures().operations - app:measures().failed > 100, "the client was served")
  for _, each in ipairs(c.nodes) do each:kill() end
end

step "IPv6"
local six = cluster { name = "a", primaries = 3, replicas = 1, node_timeout = "1s", ip = "2001:DB8:0:0::7" }
six:create()
wait "7s"
expect(six.a1.ip == "2001:db8::7" and moved(six) == "MOVED 12182 2001:db8::7:6381", "%s", moved(six))
has(six.a1:call "CLIENT INFO", " laddr=[2001:db8::7]:6379 ")
has(select(2, six.a1:call "CLUSTER MEET db-1 6379"), "Invalid node address specified: db-1:6379")
has(six.a1:log(), "Replica [2001:db8::7]:")
operate(six)

step "Names follow a node to its new IP"
local named = cluster { name = "b", primaries = 3, replicas = 1, node_timeout = "1s", formed = true }
for i, each in ipairs(named.nodes) do
  local conf = "cluster-node-timeout 1000\ncluster-announce-ip db-%d\nreplica-announce-ip replica-%d\n"
  each:restart { conf = conf:format(i, i) }
end
wait "8s"
named:restart_all { new_addresses = true }
wait "8s"
expect(moved(named) == "MOVED 12182 db-3:6379" and named:converged(), "%s", moved(named))
has(named.b1:call "INFO replication", "slave0:ip=replica-")
has(named.b4:call "INFO replication", "master_host:db-")
named.b1:call "SET b 1"
has(select(2, named.b1:call "MIGRATE nowhere 6379 b 0 100"), "IOERR")
has(select(2, named.b1:call "MIGRATE db-2 6379 b 0 100"), "Target instance replied with error: MOVED 3300 db-1:6379")
operate(named)

step "TLS, and a plain port beside it"
local both = cluster { name = "c", primaries = 3, replicas = 1, node_timeout = "1s", profile = "valkey-9.1",
  conf = TLS .. "tls-port 6380" }
both:create()
wait "7s"
local ip = both.c3.ip
expect(moved(both) == "MOVED 12182 " .. ip .. ":6380", "%s", moved(both))
has(select(2, both.c1:connect { port = 6379 }:call "GET foo"), ip .. ":6379")
has(both.c1:conf(), ip .. ":6379@16380,,tls-port=6380,")
has(select(2, both.c1:call "CONFIG SET tls-cluster no"), "only at a restart")
has(both.c1:log(), "Ready to accept connections tls")
operate(both)

step "Without tls-replication, replicas of a cluster with TLS only never get data"
for i, version in ipairs { "redis-7.0", "valkey-9.1" } do
  local c = cluster { name = "d" .. i .. "_", primaries = 3, replicas = 1, node_timeout = "1s", formed = true,
    profile = version, conf = "port 0\ntls-port 6380\ntls-cluster yes" }
  wait "7s"
  has(c.nodes[4]:call "INFO replication", "master_link_status:down")
  c.nodes[1]:kill()
  wait "5s"
  expect(c.nodes[2]:state() == "fail", "and cannot take over")
end

step "Ports at which no node can be reached are refused"
for conf, part in pairs {
  ["port 0"] = "no tls-port", ["port 0\ntls-port 6380"] = "write tls-cluster yes", ["tls-cluster yes"] = "set tls-port",
} do
  has(select(2, pcall(node, conf)), part)
end
