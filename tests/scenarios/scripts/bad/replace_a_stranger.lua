-- expect: :3: replace: n7 is no member
local c = cluster { primaries = 3, replicas = 1, formed = true }
c:replace(node {})
