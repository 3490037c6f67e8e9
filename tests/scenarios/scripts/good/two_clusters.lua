-- Two clusters in one run know nothing of each other: owners, agreement, clients, ledgers.
local a = cluster { name = "a", replicas = 1, node_timeout = "1s" }
a:create()
local b = cluster { prefix = "b", node_timeout = "1s" } -- numbered through the run: b7, b8, b9
b:create()
wait "5s"
expect(a[1] == a.a1 and a[6] == a.a6 and b[1] == b.b7, "their names")
expect(a:owner(0) == a.a1 and b:owner(0) == b.b7, "each has its own owner of slot 0")
expect(a:converged() and b:converged() and not a:disagreement(), "each agrees by itself")

-- The same keys in both, and only one of them loses writes.
local left = a:client { name = "left", rate = 100, keys = "order:{1..50}" }
local right = b:client { name = "right", rate = 100, keys = "order:{1..50}" }
wait "3s"
left:stop()
right:stop()
wait "1s"
a.a1:freeze()
b.b7:kill()
expect(wait_until(function() return a:owner(0) end, "10s"), "a has a replica, which takes over")
expect(not b:owner(0) and not b:converged(), "b has none")
b.b7:restart { wipe = true } -- its keys are gone
wait "5s"
expect(a:ledger().acked == left.acked and a:ledger().lost == 0, "a lost nothing")
expect(b:ledger().acked == right.acked and b:ledger().lost > 0 and left:ledger().lost == 0, "b lost %d", b:ledger().lost)

-- Who is added belongs to it, also by MEET.
local guest = node { name = "guest", node_timeout = "1s" }
guest:meet(b.b8)
expect(wait_until(function() return b.b9:sees(guest) end, "10s") and not a.a2:sees(guest), "b knows the guest")
