-- expect: :3: rebalance: by must be "slots", "keys", "bytes" or "operations", not "luck"
local c = cluster { primaries = 3, formed = true }
c:rebalance { by = "luck" }
