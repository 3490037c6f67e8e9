-- expect: :3: drop_message: kind must be one of PING, PONG
local c = cluster {}
drop_message { from = c.n1, to = c.n2, kind = "VOTE" }
