-- expect: :3: set_clock: ahead and behind are mutually exclusive
local c = cluster {}
c.n1:set_clock { ahead = "1s", behind = "1s" }
