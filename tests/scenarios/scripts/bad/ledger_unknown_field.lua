-- expect: :3: the ledger has no "losses"; did you mean "lost"?
local c = cluster { primaries = 3, formed = true }
print(c:ledger().losses)
