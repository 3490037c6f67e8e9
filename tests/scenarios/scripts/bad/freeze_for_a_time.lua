-- expect: :3: freeze does not take a duration; write c.n1:freeze() wait "5s" c.n1:thaw()
local c = cluster { primaries = 3 }
c.n1:freeze "5s"
