-- expect: :3: the cluster has no "write"; write c:set("foo", 1)
local c = cluster { primaries = 3 }
c:write("foo", 1)
