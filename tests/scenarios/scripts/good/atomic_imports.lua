-- Slots go by atomic slot migration of Redis, where the target begins: the functions are the same as for Valkey.
profile "redis-8.6"
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", formed = true }
wait "3s"
local shop = c:client { rate = 500, keys = "order:{1..2000}", mix = { set = 1 } }
wait "5s"

local keys = c.n1:call "DBSIZE"
local done, wrong, text = c:reshard { slots = "0-5459", to = c.n2, atomic = true }
expect(done.slots == 5460 and math.abs(done.keys - keys) < keys * 0.05, "%s of %s keys went in %s", done.keys, keys, done.took)
expect(c:owner(0) == c.n2 and c:owner(5460) == c.n1, "all but one slot")
done, wrong, text = c:move_slot(5460, c.n3, { atomic = true })
expect(done.slots == 1 and text:find("Moving 1 slots from 10.0.0.1:6379 to 10.0.0.3:6379\nWaiting for migration task", 1, true), "one slot")
wait "3s"
expect(c.n1:primary() == c.n3 and c.n4:primary() == c.n3, "a primary without slots follows the last target")

done = c:rebalance { atomic = true }
expect(done.slots > 2000 and math.abs(c.n2:slots() - c.n3:slots()) <= 1, "both have half")
expect(c:check() == true, "the cluster is sound")
shop:stop()
wait "1s"
expect(c:ledger().lost == 0, "no write is lost")

-- What the operator hears when a migration is cancelled, and when the source is gone.
c.n2:call "DEBUG ASM-FAILPOINT migrate-main-channel handoff-prep"
local operation = c:reshard { slots = 100, from = c.n2, to = c.n3, atomic = true, background = true }
wait "1s"
c.n3:call "CLUSTER MIGRATION CANCEL ALL"
done, wrong = operation:wait()
expect(not done and wrong:find '^n3 reports "Cancelled due to user request"; .* has been cancelled$', "%s", wrong)
c.n2:call 'DEBUG ASM-FAILPOINT "" ""'
c.n3:call "DEBUG ASM-FAILPOINT import-main-channel connecting"
done, wrong = c:reshard { slots = 100, from = c.n2, to = c.n3, atomic = true }
expect(not done and wrong:find '^n3 reports "Main channel %- Failed to sync with source node.* has failed$', "%s", wrong)
