-- expect: :3: a ledger has no "losses"; did you mean
local c = cluster { primaries = 3, formed = true }
print(c:ledger().losses)
