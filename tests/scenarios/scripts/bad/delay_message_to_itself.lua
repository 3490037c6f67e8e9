-- expect: :3: delay_message: the sender and the receiver must be different nodes
local c = cluster {}
delay_message { from = c.n1, to = c.n1, kind = "PING", by = "1s" }
