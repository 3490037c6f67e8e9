-- expect: :3: undefined variable "partition"; write cut(SIDE, OTHER_SIDE) with two lists of nodes, or isolate(c.n1)
local c = cluster { primaries = 3 }
partition(c.n1)
