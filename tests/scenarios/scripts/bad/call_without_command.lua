-- expect: :3: call expects a command, as in call("CLUSTER INFO")
local c = cluster { primaries = 3 }
c.n1:call()
