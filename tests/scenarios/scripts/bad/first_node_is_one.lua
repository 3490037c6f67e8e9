-- expect: :3: the cluster has no [0]: its first node is c[1]
local c = cluster { primaries = 3 }
print(c[0])
