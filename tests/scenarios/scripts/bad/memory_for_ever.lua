-- expect: :2: the script wants more than 64 MiB of memory
local t = {} for i = 1, 1e9 do t[i] = ("x"):rep(1000) end
