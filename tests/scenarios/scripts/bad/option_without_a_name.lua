-- expect: :3: client: 5 stands without a name; a decimal number has a point, as in 2.5
local c = cluster { primaries = 3, formed = true }
c:client { rate = 2,5 }
