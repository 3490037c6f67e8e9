-- expect: :3: expect takes a condition, not a function; call the function, as in expect(f(), ...)
local function good() return true end
expect(good, "it is good")
