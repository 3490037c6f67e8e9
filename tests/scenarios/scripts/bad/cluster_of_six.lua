-- expect: :2: cluster expects named counts, as in cluster { primaries = 3, replicas = 1 } for six nodes
local c = cluster { nodes = 6 }
