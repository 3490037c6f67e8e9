-- expect: :5: the fault is already healed
local c = cluster { primaries = 3 }
local wall = cut(c.n1, c.n2)
wall:heal()
wall:heal()
