-- expect: :3: set_clock: a clock is ahead or behind, not both
local c = cluster {}
c.n1:set_clock { ahead = "1s", behind = "1s" }
