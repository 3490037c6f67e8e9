-- expect: :3: isolate: no host is left for the other side
local c = cluster { primaries = 3 }
isolate(c)
