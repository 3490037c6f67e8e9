-- expect: :2: stack overflow; check for infinite recursion
local function f() return 1 + f() end
f()
