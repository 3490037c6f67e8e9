-- expect: :3: rebalance: by is "slots", "keys", "bytes" or "operations", not "luck"
local c = cluster { primaries = 3, formed = true }
c:rebalance { by = "luck" }
