-- expect: :2: cluster: unknown option "cluster_mode_timeout"; did you mean "cluster_node_timeout"?
local c = cluster { primaries = 3, cluster_mode_timeout = "5s" }
