-- expect: :2: more than 20 million steps
local at = ("a"):rep(7e6):find(("a"):rep(4e6) .. "b", 1, true)
