-- expect: :3: isolate: the first side: unknown zone or node "pariss"; did you mean "paris"?
local c = cluster { primaries = 3, zones = { "paris", "rome", "oslo" } }
isolate "pariss"
