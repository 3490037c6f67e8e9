-- expect: :3: restart: the bus port 70000 (port + 10000) exceeds 65535; set bus_port
local c = cluster { primaries = 3 }
c.n1:restart { port = 60000 }
