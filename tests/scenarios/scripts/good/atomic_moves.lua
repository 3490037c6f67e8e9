-- Slots go by atomic slot migration: reshard, move_slot and rebalance say the same as in the classic way.
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", formed = true }
wait "3s"
local shop = c:client { rate = 500, keys = "order:{1..2000}", mix = { set = 1 } }
wait "5s"

local done, wrong = c:reshard { slots = 10, to = c.n2, atomic = true }
expect(not done and wrong:find 'use a profile such as "redis%-8%.12"', "7.0 has no such command: %s", wrong)
profile { rules = { ["atomic-slot-migration"] = true } }

local keys = c.n1:call "DBSIZE"
done = c:reshard { slots = "0-5459", to = c.n2, atomic = true }
expect(done.slots == 5460 and done.keys <= keys and done.keys > keys * 0.95, "%s of %s keys went in %s", done.keys, keys, done.took)
expect(c:owner(0) == c.n2 and c:owner(5460) == c.n1, "all but one slot")
local text
done, wrong, text = c:move_slot(5460, c.n3, { atomic = true })
expect(done.slots == 1 and text:find("Moving slot range 5460-5460 from 10.0.0.1:6379 to 10.0.0.3:6379 via atomic", 1, true), "one slot")
wait "3s"
expect(c.n1:primary() == c.n3 and c.n4:primary() == c.n3, "a primary without slots follows the last target")

done = c:rebalance { atomic = true }
expect(done.slots > 2000 and math.abs(c.n2:slots() - c.n3:slots()) <= 1, "both have half")
expect(c:check() == true, "the cluster is sound")
shop:stop()
wait "1s"
expect(c:ledger().lost == 0, "no write is lost")

-- What the operator hears when a migration fails.
c.n3:call "DEBUG SLOTMIGRATION PREVENT-FAILOVER 1"
local operation = c:reshard { slots = 100, from = c.n2, to = c.n3, atomic = true, background = true }
wait "1s"
c.n2:call "CLUSTER CANCELSLOTMIGRATIONS"
done, wrong = operation:wait()
expect(not done and wrong:find "has been cancelled", "%s", wrong)
