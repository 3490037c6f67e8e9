-- expect: :4: create: [ERR] Node 10.0.0.1:6379 is not empty. Either the node already knows other nodes
local c = cluster { primaries = 3 }
c:create()
c:create()
