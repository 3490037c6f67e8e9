-- expect: :3: client: no library is called "ioredi"; did you mean "ioredis"?
local c = cluster { primaries = 3, formed = true }
c:client { policy = "ioredi" }
