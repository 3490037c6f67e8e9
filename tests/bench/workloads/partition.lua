-- Two of five zones are partitioned for 30 s. The run ends when the cluster has converged. Setting: nodes.
local c = cluster { primaries = setting("nodes", 1000) // 2, replicas = 1, zones = { "a", "b", "c", "d", "e" },
                    node_timeout = "15s", formed = true }
local minority = c:zone "a"
for _, each in ipairs(c:zone "b") do minority[#minority + 1] = each end
wait "1s"
local partition = cut(minority)
wait "30s"
expect(minority[1]:state() == "fail", "the minority side has stopped serving")
partition:heal()
local healed_at = now()
repeat wait "1s" until c:converged() or now() - healed_at >= "3min"
expect(c:converged(), "the cluster converges")
