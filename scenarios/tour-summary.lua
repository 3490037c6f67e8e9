-- The end of the tour (tour.txt). It sums up, and shows the cluster that free play then offers.
title "The end of the tour"
profile(setting("profile", "redis-8.12"))

local c = cluster { primaries = 3, formed = true, node_timeout = "5s" }
c:scale { replicas = 1, together = false }
local shop = c:client { name = "shop", rate = 10, keys = "order:{1..100}" }
shop:set("cart:mia", "tea")
shop:set("stock:mug", 500)
wait "2s"

figure { "cluster", shop, c }
beat "That is Redis Cluster: primaries share the slots, and replicas are ready to replace them. In a moment, this one is yours to break."
  wait "2s"
takeaway { "A key has one slot.", "Each slot has one primary. To grow, the cluster moves slots with their keys.", "cart:mia", c.n1 }
takeaway { "A majority decides.", "A quorum of the primaries marks a silent node as FAIL, and elects its replica.", c.n2, c.n3, c.n4 }
takeaway { "A write can be lost.", "A primary confirms it before a replica has it. A failover discards such writes.", "stock:mug", c.n1 }
