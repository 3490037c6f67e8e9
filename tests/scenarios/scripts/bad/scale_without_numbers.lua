-- expect: :3: scale expects primaries or replicas, as in c:scale { primaries = 6, replicas = 1 }
local c = cluster { primaries = 3, formed = true }
c:scale {}
