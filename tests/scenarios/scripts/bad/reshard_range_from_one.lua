-- expect: :3: reshard: a slot range moves from its current owners; remove from
local c = cluster { primaries = 3, formed = true }
c:reshard { slots = "100-199", to = c.n2, from = c.n1 }
