-- expect: :2: the scenario exceeds the memory limit of 64 MiB
local t = {} for i = 1, 1e9 do t[i] = ("x"):rep(1000) end
