-- expect: :3: client: unknown policy "ioredi"; did you mean "ioredis"?
local c = cluster { primaries = 3, formed = true }
c:client { policy = "ioredi" }
