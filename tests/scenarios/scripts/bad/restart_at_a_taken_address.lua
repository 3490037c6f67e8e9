-- expect: :3: restart: n1 cannot have the address 10.0.0.2:6379 (bus port 16379): n2 uses it
local c = cluster { primaries = 3 }
c.n1:restart { ip = "10.0.0.2" }
