-- Two replicas split the votes twice. The branch of c:explain() keeps its client, so it has the elections of the run.
profile "redis-7.0"
local c = cluster { primaries = 3, replicas = 2, node_timeout = "5s", keys = 600, appendonly = true, min_replicas_to_write = 1 }
c:client { name = "app", rate = 50, keys = "app:{1..100000}", in_order = true }
at("2s", function() c.n9:power_off() end)
at("7.01s", function() cut(c.n3, c.n8) end)
at("7.78s", function() c.n2:freeze() end)
wait "15.203s"
local diagnosis = c:explain { repairs = false }
local took = wait_until(function() return c.n7:role() == "primary" end, "60s")
expect(took and took > duration "40s", "n7 wins only its third election")
expect(diagnosis.outlook == "recovers" and diagnosis.recovers_in >= took, "%s", diagnosis.forecast)
expect(diagnosis.outlook_source == "branch", "the outlook is that of a branch")
expect(not tostring(diagnosis):find "too old", "the data of neither replica becomes too old")
expect(wait_until(function() return c.n1:state() == "ok" end, "1s"), "the cluster recovers")
