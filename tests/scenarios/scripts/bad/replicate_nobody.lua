-- expect: :3: replicate: the primary must be a node, not "n1"
local c = cluster { primaries = 3 }
c.n2:replicate("n1")
