-- expect: :2: wait_until expects a function, as in wait_until(function() return c:converged() end, "30s"), not true
wait_until(true, "5s")
