-- Two of five zones of 1,000 nodes are partitioned. The run ends when the failures have been detected.
local c = cluster { primaries = 500, replicas = 1, zones = { "a", "b", "c", "d", "e" }, node_timeout = "15s",
                    formed = true }
local minority = c:zone "a"
for _, each in ipairs(c:zone "b") do minority[#minority + 1] = each end
wait "1s"
cut(minority)
wait "20s"
