-- Crashes and a partition in a large cluster, for --set primaries. The run is short, since it is expensive.
title "A large cluster"

local primaries = setting("primaries", 500)
local c = cluster { primaries = primaries, replicas = 1, formed = true }
c:client { name = "shop", rate = 100 }
wait "50ms"
for i = 1, primaries, 3 do c[i]:kill() end
c:replicas_of(c.n2)[1]:kill()
c.n2:kill()
wait "50ms"
local rack = {}
for i = 3, 2 * primaries, 9 do rack[#rack + 1] = c[i] end
isolate(rack)
wait "50ms"
