-- expect: :2: cluster: node_timeout: 5 has no unit; write a duration such as "5s" or "500ms"
local c = cluster { primaries = 3, node_timeout = 5 }
