-- expect: :2: cluster: timeout closes clients that are idle for so many seconds; a node counts as dead after node_timeout
local c = cluster { primaries = 3, timeout = 5000 }
