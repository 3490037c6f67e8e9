-- A node that never met another one does not know its own address: CLUSTER SLOTS has an empty one. A client takes the address it
-- asked.
local c = cluster { primaries = 1, replicas = 0 }
c.n1:call "CLUSTER ADDSLOTSRANGE 0 16383"
wait "3s"
expect(c.n1:call("CLUSTER SLOTS")[1][3][1] == "", "the address is empty")
local shop = c:client { name = "shop", rate = 100, mix = { set = 1, get = 1 } }
wait "2s"
shop:stop()
expect(shop.begun >= 199, "%d operations", shop.begun)
expect(shop.acked + shop.answered == shop.begun, "all of them ended well")
expect(shop.acked > 50 and shop.answered > 50, "%d writes, %d reads", shop.acked, shop.answered)
expect(shop.errors == 0 and shop.moved == 0, "without trouble")
