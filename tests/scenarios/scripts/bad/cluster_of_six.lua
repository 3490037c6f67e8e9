-- expect: :2: cluster wants its numbers by name, as in cluster { primaries = 3, replicas = 1 }
local c = cluster { nodes = 6 }
