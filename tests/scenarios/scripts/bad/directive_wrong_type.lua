-- expect: :2: cluster: repl_timeout must be a text, a whole number, true or false, not the table {}
local c = cluster { primaries = 3, repl_timeout = {} }
