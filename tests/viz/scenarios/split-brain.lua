-- A partition leaves a primary and one of its two clients in the minority, until both sides accept writes.
title "Split-brain"
local c = cluster { primaries = 3, replicas = 1, node_timeout = "5s", link = { latency = "200us", jitter = "100us" },
                    zones = { "room 2", "room 1", "room 1", "room 2", "room 1", "room 1" } }
c:create()
wait "8s"
local function shop(name, zone)
  return c:client { name = name, zone = zone, rate = 10, keys = "{hello}:" .. name .. ":{1..100000}", in_order = true }
end
local bakery, cafe = shop("bakery", "room 2"), shop("cafe", "room 1")
wait "5s"
local partition = cut({ c.n1, c.n4, bakery }, { c.n2, c.n3, c.n5, c.n6, cafe })
picture.receipts { bakery, cafe }
wait "20s"
partition:heal()
bakery:stop()
cafe:stop()
wait "10s"
picture.receipts { bakery, cafe, compare = true }
wait "3s"
