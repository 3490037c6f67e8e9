-- expect: :2: wait_until: the condition is still false after 1 h; pass a timeout, as in wait_until(f, "30s")
wait_until(function() return false end)
