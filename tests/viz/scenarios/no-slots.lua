-- Three nodes meet, and none gets a slot.
local c = cluster { primaries = 3 }
c.n2:meet(c.n1)
c.n3:meet(c.n1)
expect(wait_until(function() return c:links() == 6 end, "20s"), "the mesh is complete")
wait "5s"
say "The nodes know each other, and own no slots."
wait "5s"
