-- expect: :2: cluster does not know "cluster_mode_timeout"; did you mean "cluster_node_timeout"?
local c = cluster { primaries = 3, cluster_mode_timeout = "5s" }
