-- expect: :3: client: the value 5 has no option name; write decimal numbers with a point, as in 2.5
local c = cluster { primaries = 3, formed = true }
c:client { rate = 2,5 }
