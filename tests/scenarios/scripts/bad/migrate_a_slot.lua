-- expect: a slot goes by c:move_slot(5, c.n2)
local c = cluster { primaries = 3 }
c.n1:migrate(5, c.n2)
