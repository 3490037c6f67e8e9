-- expect: :3: wait_until: its function returns nothing; write return, as in wait_until(function() return c:converged() end, "30s")
local c = cluster { primaries = 3 }
wait_until(function() c:converged() end, "5s") -- no return here
