-- expect: :3: reshard: slots that are named come from their owners; leave out from
local c = cluster { primaries = 3, formed = true }
c:reshard { slots = "100-199", to = c.n2, from = c.n1 }
