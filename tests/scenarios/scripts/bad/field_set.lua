-- expect: :3: cluster: "n1" cannot be set
local c = cluster { primaries = 3 }
c.n1 = nil
