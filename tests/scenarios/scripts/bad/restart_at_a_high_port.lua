-- expect: :3: restart: the bus port would be 70000, port + 10000, and 65535 is the last one; give bus_port, too
local c = cluster { primaries = 3 }
c.n1:restart { port = 60000 }
