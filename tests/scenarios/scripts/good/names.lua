-- Names in the letters of the audience.
local c = cluster { name = "узел", node_timeout = "1s", formed = true }
local shop = c:client { name = "商店", rate = 20 }
local extra = node { name = "nœud" }
wait "2s"
expect(c["узел1"] == c[1] and find "商店" == shop and find "nœud" == extra, "found by their names")
expect(c[1].name == "узел1" and tostring(shop) == "商店", "told by their names")
expect(shop.acked > 20, "%s has written %d keys", shop, shop.acked)
isolate "узел1"
wait "5s"
expect(c["узел2"]:sees(c[1]).fail, "a side of a fault by its name")
heal()
expect(#c == 3 and #c:running() == 3, "three nodes of its own")
expect(c:owner(0) == c[1], "%s owns slot 0", c:owner(0))
