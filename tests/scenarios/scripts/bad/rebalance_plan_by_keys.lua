-- expect: :3: rebalance: plan = true requires by = "slots"; remove by = "keys"
local c = cluster { primaries = 3, formed = true }
c:rebalance { by = "keys", plan = true }
