-- expect: :3: zone_link: unknown zone "c"; did you mean "a"?
local c = cluster { primaries = 3, zones = { "a", "b" } }
zone_link("a", "c", { latency = "30ms" })
