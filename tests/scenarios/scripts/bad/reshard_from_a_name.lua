-- expect: reshard: from must be a node, not "n1"
local c = cluster { primaries = 3, formed = true }
c:reshard { slots = 10, from = "n1", to = c.n2 }
