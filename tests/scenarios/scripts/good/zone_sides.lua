-- A zone is a side of a fault, with its clients.
local c = cluster { replicas = 1, zones = { "paris", "lyon", "nice" }, node_timeout = "2s", formed = true }
local inside, outside = c:client { name = "inside", zone = "paris", rate = 50 }, c:client { name = "outside", zone = "lyon", rate = 50 }
wait "2s"
expect(inside.failed == 0 and outside.failed == 0, "all is well")
local wall = isolate "paris"
wait "10s"
expect(inside.failed > 100, "inside %d fail", inside.failed)
expect(outside.acked > 300, "outside %d are served", outside.acked)
wall:heal()
wait "10s"
local failed = inside.failed
isolate(c:zone "paris") -- a list of its nodes is the whole zone, too
wait "10s"
expect(inside.failed > failed, "the same by the list of its nodes")
heal()
wait "10s"
local acked = inside.acked
isolate "n1" -- a node by its name is one node
wait "10s"
expect(inside.acked > acked + 200, "a client of paris reaches the others")
heal()
wait "5s"
cut("paris", "lyon")
expect(wait_until(function() return c.n1:sees(c.n2).pfail end, "10s"), "from zone to zone")
