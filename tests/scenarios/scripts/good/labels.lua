-- Availability zones, node names and addresses for clients travel in heartbeats (protocol.md §13.1, §13.5, §13.6).
profile { name = "valkey-9.1" }
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", formed = true, conf = "availability-zone north" }

step "Each node reports the zones of all"
local range = c.n1:call "CLUSTER SLOTS"[3]
expect(table.concat(range[3][4], " ") == "availability-zone north", "CLUSTER SLOTS has the zone of valkey.conf")
c.n3:call "CONFIG SET availability-zone south cluster-announce-human-nodename carol"
expect(c.n3:call "HELLO"[16] == "south" and c.n3:call "INFO server":find "availability_zone:south", "HELLO and INFO")
expect(c.n1:call "CLUSTER SLOTS"[3][3][4][2] == "north", "the others learn it only from a heartbeat")
wait "2s"
expect(c.n1:call "CLUSTER SLOTS"[3][3][4][2] == "south", "CLUSTER SLOTS has the new zone")
local zones = {}
for _, shard in ipairs(c.n1:call "CLUSTER SHARDS") do zones[shard[6]] = shard[4][1][16] end
expect(zones[c.n3:call "CLUSTER MYSHARDID"] == "south", "CLUSTER SHARDS has it, and the shard's ID")

step "Clients outside are sent to published ports, while the bus keeps its own addresses"
publish(c.nodes, { ip = "192.0.2.10", port = 7001, hairpin = false })
for i, node in ipairs(c.nodes) do
  node:call("CONFIG", "SET", "cluster-announce-client-ipv4", "192.0.2.10", "cluster-announce-client-port", 7000 + i)
end
wait "2s"
local _, moved = c.n1:call "GET foo"
expect(moved == "MOVED 12182 192.0.2.10:7003", "%s", moved)
expect(c.n1:call "CLUSTER NODES":find " 192.0.2.10:7003@16379 master", "CLUSTER NODES has the address for clients")
local outside = c:client { name = "outside", rate = 20 }
wait "2s"
expect(outside.acked > 0 and outside.failed == 0 and c:converged(), "%d writes, %d failures", outside.acked, outside.failed)
outside:stop()
expect(c:check(), "an operator finds the nodes at the addresses in CLUSTER NODES")

step "nodes.conf keeps both addresses, and a restarted node knows them at once"
local fields = ":6379@16379,,availability-zone=south,client-tcp-port=7003,client-ipv4=192.0.2.10,tls-port=0,nodename=carol,shard-id="
expect(c.n4:conf():find(fields, 1, true), "%s", c.n4:conf())
c.n3:freeze()
c.n4:kill()
c.n4:restart()
wait "100ms"
_, moved = c.n4:call "GET foo"
expect(moved == "MOVED 12182 192.0.2.10:7003", "%s", moved)
c.n3:thaw()

step "A label that is cleared is forgotten"
c.n3:call("CONFIG", "SET", "availability-zone", "", "cluster-announce-client-ipv4", "", "cluster-announce-client-port", 0)
wait "2s"
_, moved = c.n1:call "GET foo"
expect(moved:find "^MOVED 12182 10%.[%d.]*:6379$" and #c.n1:call "CLUSTER SLOTS"[3][3][4] == 0, "%s", moved)

step "Each label makes a heartbeat larger: 8 bytes and its value, rounded up to 8"
local trio = cluster { primaries = 3, node_timeout = "2s", formed = true }
---@return number
local function heartbeat_size()
  trio.nodes[1]:call "CONFIG RESETSTAT"
  wait "2s"
  local info = trio.nodes[1]:info()
  return info.cluster_stats_bytes_sent / info.cluster_stats_messages_sent
end
local plain = heartbeat_size()
trio.nodes[1]:call "CONFIG SET availability-zone eu-north cluster-announce-client-port 7000 cluster-announce-client-ipv6 ::2"
local added = heartbeat_size() - plain
expect(added == 24 + 16 + 16, "a zone of 8 characters, a port and an IPv6 address add %s bytes", added)

step "Values are checked"
for value, is_valid in pairs { ["::"] = true, ["cafe:1234::0"] = true, ["1::"] = true, ["1:2:3:4:5:6:7:8"] = true, ["::ffff:1.2.3.4"] = true,
  ["1.2.3.4"] = false, ["1::2::3"] = false, ["1:"] = false, [":1"] = false, ["12345::"] = false, ["1:2:3:4:5:6:7"] = false, [":::"] = false } do
  expect((c.n1:call("CONFIG", "SET", "cluster-announce-client-ipv6", value) == "OK") == is_valid, "%s", value)
end
expect(select(2, c.n1:call "CONFIG SET cluster-announce-client-ipv4 banana"):find "Invalid IPv4 address", "no IPv4 address")
expect(select(2, c.n1:call "CONFIG SET cluster-announce-human-nodename a#b"):find "invalid character", "no node name")
