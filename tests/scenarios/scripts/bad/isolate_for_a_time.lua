-- expect: :3: isolate takes no time; write local wall = isolate(c.n1) wait "5s" wall:heal()
local c = cluster { primaries = 3 }
isolate(c.n1, "5s")
