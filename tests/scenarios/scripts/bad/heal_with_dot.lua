-- expect: :4: heal expects a fault, as in partition:heal(); heal() ends all faults
local c = cluster { primaries = 3 }
local wall = cut(c.n1, c.n2)
wall.heal()
