-- expect: :3: wait_until: the function returns nothing; add return, as in wait_until(function() return c:converged() end, "30s")
local c = cluster { primaries = 3 }
wait_until(function() c:converged() end, "5s") -- no return here
