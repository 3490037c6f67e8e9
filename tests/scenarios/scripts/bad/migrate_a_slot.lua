-- expect: migrate moves keys, as in c.n1:migrate(c.n2, "user:1"); to move a slot, use c:move_slot(5, c.n2)
local c = cluster { primaries = 3 }
c.n1:migrate(5, c.n2)
