-- expect: :3: reshard: slots must be a number of slots or a range such as "100-199", not "100-"
local c = cluster { primaries = 3, formed = true }
c:reshard { slots = "100-", to = c.n2 }
