-- expect: :3: set_clock: a clock offset is at most 12 hours
local c = cluster {}
c.n1:set_clock { behind = "2d" }
