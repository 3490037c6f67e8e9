-- expect: :3: client does not know "writes"; write rate = 100, mix = { set = 1 }
local c = cluster { primaries = 3 }
c:client { writes = 100 }
