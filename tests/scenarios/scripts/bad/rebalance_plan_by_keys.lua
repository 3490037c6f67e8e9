-- expect: :3: rebalance: plan = true forecasts moves by slots only
local c = cluster { primaries = 3, formed = true }
c:rebalance { by = "keys", plan = true }
