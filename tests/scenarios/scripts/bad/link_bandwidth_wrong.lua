-- expect: :3: link: bandwidth must be at least 1000 bytes per second, as a number or a string such as "10MB", not "fast"
local c = cluster { primaries = 3 }
link(c.n1, c.n2, { bandwidth = "fast" })
