-- expect: :3: addslotsrange: the first slot 10 is greater than the last slot 5
local c = cluster { primaries = 3 }
c.n1:addslotsrange(10, 5)
