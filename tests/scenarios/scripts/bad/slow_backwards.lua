-- expect: :3: slow expects a factor from 0.001 to 1000, as in c.n1:slow(50), not -1
local c = cluster { primaries = 3 }
c.n1:slow(-1)
