-- expect: :3: client: unknown option "writes"; write rate = 100, mix = { set = 1 }
local c = cluster { primaries = 3 }
c:client { writes = 100 }
