-- expect: :2: cluster: cannot create 21000 nodes; at most 4096 more hosts are supported
local c = cluster { primaries = 1000, replicas = 20 }
