-- expect: migrate moves keys, as in c.NODE:migrate(c.TARGET, "user:1"); to move a slot, use c:move_slot(5, c.TARGET)
local c = cluster { primaries = 3 }
c.n1:migrate(5, c.n2)
