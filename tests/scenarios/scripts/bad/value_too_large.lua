-- expect: :2: cluster: repl-timeout lies between 1 and 2147483647
local c = cluster { primaries = 3, repl_timeout = 3000000000 }
