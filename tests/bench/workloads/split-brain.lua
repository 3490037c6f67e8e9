-- A replaced primary keeps accepting 200 new keys per second, all of which are at risk.
-- With the setting `rival`, it and its successor both write the same 100 keys instead.
local has_rival = setting("rival", false)
local keys = has_rival and "{b}:{1..100}" or "{b}:{1..1000000}"
local c = cluster { primaries = 3, replicas = 1, node_timeout = "5s", formed = true, cluster_require_full_coverage = false }
local shop = c:client { name = "shop", rate = 200, keys = keys, in_order = true }
if has_rival then c:client { name = "rival", rate = 200, keys = keys, timeout = "1s" } end
wait "1s"
c.n1:call "CONFIG SET cluster-node-timeout 100000000"
isolate { c.n1, shop }
wait(setting("time", "60s"))
expect(shop.acked > 190 * now():seconds(), "n1 accepts all writes")
