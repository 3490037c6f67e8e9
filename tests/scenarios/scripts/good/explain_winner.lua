-- Just after an election, c:explain() counts the winner as a primary, although its voters have not heard of it yet.
profile "valkey-9.1"
local c = cluster { primaries = 5, replicas = 1, node_timeout = "5s", keys = 600, zones = { "a", "b", "c" },
                    cluster_require_full_coverage = false, appendonly = true }
c:client { name = "app", zone = "a", rate = 50, keys = "app:{1..100000}", in_order = true }
at("2s", function() c.n9:call "CLUSTER FAILOVER" end)
at("14.51s", function() isolate { c.n5, c.n2 } end)
wait "21.603s"
expect(c.n8:role() == "primary" and c.n1:owner(4000) == c.n2, "n1 does not know that n8 has replaced n2")
local diagnosis = c:explain { repairs = false }
expect(diagnosis.causes[1].short:find "^3 of the 5 primaries suspect", "%s", diagnosis.causes[1].short)
expect(not tostring(diagnosis):find "no replica that could take over", "n2 has had a replica")
expect(diagnosis.causes[1].nodes[1] == c.n5, "the first cause is about the other primary")
expect(diagnosis.outlook == "recovers", "%s", diagnosis.forecast)
expect(wait_until(function() return c.n1:owner(4000) == c.n8 end, "100ms"), "n1 learns of the winner")
