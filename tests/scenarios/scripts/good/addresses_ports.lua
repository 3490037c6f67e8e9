-- Ports of redis.conf stay with a node that moves.
local a = node { name = "a", conf = "port 7000\ncluster-port 7500\ncluster-node-timeout 2000" }
local b = node { name = "b", conf = "port 7001\ncluster-node-timeout 2000" }
a:meet(b)
wait "2s"
expect(b:nodes():find("10.0.0.1:7000@7500 master", 1, true), "before")
a:restart { ip = "10.0.9.1" }
wait "2s"
expect(b:nodes():find("10.0.9.1:7000@7500 master", 1, true), "another IP")
a:restart { port = 7002 }
wait "2s"
expect(b:nodes():find("10.0.9.1:7002@7500 master", 1, true), "another port")
b:restart { ip = "10.0.9.1", port = 7003, bus_port = 7503 }
wait "2s"
expect(a:nodes():find("10.0.9.1:7003@7503 master", 1, true), "two servers on one machine, with ports of their own")
b:restart { port = 7004 }
wait "2s"
expect(a:nodes():find("10.0.9.1:7004@17004 master", 1, true), "the usual distance")
