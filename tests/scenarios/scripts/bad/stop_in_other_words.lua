-- expect: :3: a node has no "stop"; write c.n1:kill()
local c = cluster { primaries = 3 }
c.n1:stop()
