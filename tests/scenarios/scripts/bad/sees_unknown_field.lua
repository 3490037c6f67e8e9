-- expect: :3: what a node sees has no "failed"; did you mean "fail"?
local c = cluster { primaries = 3, formed = true }
print(c.n2:sees(c.n1).failed)
