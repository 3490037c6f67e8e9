-- expect: :2: cluster: node_timeout: "5 parsec" is not a duration
local c = cluster { primaries = 3, node_timeout = "5 parsec" }
