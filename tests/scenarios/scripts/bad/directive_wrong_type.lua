-- expect: :2: cluster: repl_timeout must be a string, an integer or a boolean, not the table {}
local c = cluster { primaries = 3, repl_timeout = {} }
