-- expect: :3: the cluster has no "masters"; write c:primaries()
local c = cluster { primaries = 3 }
print(c:masters())
