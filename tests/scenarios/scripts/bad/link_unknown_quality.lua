-- expect: :2: link: unknown option "delay"; valid names
local c = cluster { primaries = 3, link = { delay = "5ms" } }
