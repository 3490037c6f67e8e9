-- expect: :3: replace: n7 is not a member of the cluster
local c = cluster { primaries = 3, replicas = 1, formed = true }
c:replace(node {})
