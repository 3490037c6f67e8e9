-- expect: :3: the result of the operation has no "slot"; did you mean "slots"?
local c = cluster { primaries = 3, formed = true }
print(c:move_slot(5, c.n2).slot)
