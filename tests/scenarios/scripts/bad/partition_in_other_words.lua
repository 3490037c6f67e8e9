-- expect: :3: undefined variable "partition"; write cut({ c.n1, c.n4 }, { c.n2, c.n3 }) or isolate(c.n1)
local c = cluster { primaries = 3 }
partition(c.n1)
