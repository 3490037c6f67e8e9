-- expect: :3: isolate does not take a duration; write local partition = isolate(c.n1) wait "5s" partition:heal()
local c = cluster { primaries = 3 }
isolate(c.n1, "5s")
