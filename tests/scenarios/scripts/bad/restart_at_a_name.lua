-- expect: :3: restart: ip must be an IPv4 address, as in "10.0.9.1", not "redis-1.svc"
local c = cluster { primaries = 3 }
c.n1:restart { ip = "redis-1.svc" }
