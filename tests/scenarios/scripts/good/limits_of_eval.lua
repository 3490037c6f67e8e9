-- No library function of EVAL runs without end or exhausts the simulator's memory or stack.
local c = cluster { formed = true }
local function fails(script, reason)
  local _, why = c.n1:call("EVAL", script, 0)
  expect(why and why:find(reason, 1, true), "%s", why)
end
fails("table.insert({}, -2e9, 1)", "runs for too long")
fails("local s, t = ('a'):rep(7e6), {} for i = 1, 1000 do t[i] = s end return table.concat(t)", "too large")
fails("local t = {} for i = 29, 0, -1 do t[2 ^ i] = 1 end table.sort(t, rawequal)", "too many elements")
fails("for _ in function() while true do pcall(table.insert, {}, -2e9, 1) end end do end", "cannot be suspended")
fails("local s, t = ('a'):rep(7e6), {} for i = 1, 1000 do t[i] = s end return cjson.encode(t)", "too large")
fails("return cjson.decode('[' .. ('1,1,1,1,'):rep(1e6) .. '1]')", "not enough memory")
fails("cjson.decode_max_depth(1e6) return cjson.decode(('['):rep(1e5))", "too many nested")
fails("local t = {} for i = 1, 1e9 do t[i] = i end", "not enough memory")
expect(c.n1:call("EVAL", "local t = {} for i = 1, 1e4 do t[i] = {} end return #t", 0) == 1e4, "the memory is free again")
local _, why = c.n1:call("FUNCTION", "LOAD", "#!lua name=x\nlocal at = ('a'):rep(50):find(('a*'):rep(30) .. 'b')")
expect(why:find "FUNCTION LOAD timeout", "%s", why)
c.n1:call("EVAL", "local t = {} t[1] = t return t", 0)
expect(c.n1:call "PING" == "PONG", "a reply that contains itself ends")
