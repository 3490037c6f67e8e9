-- Six nodes serve 100 requests per second on 1,000 keys. Setting: time.
local RATE = 100
local c = cluster { primaries = 3, replicas = 1, node_timeout = "5s", formed = true }
local shop = c:client { name = "shop", rate = RATE, mix = { set = 1, get = 1 } }
wait(setting("time", "90min"))
expect(shop.failed == 0 and shop.acked + shop.answered > 0.95 * RATE * now():seconds(), "all requests succeed")
