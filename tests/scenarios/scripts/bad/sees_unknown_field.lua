-- expect: :3: the result of sees has no "failed"; did you mean "fail"?
local c = cluster { primaries = 3, formed = true }
print(c.n2:sees(c.n1).failed)
