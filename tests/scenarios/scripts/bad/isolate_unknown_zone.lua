-- expect: :3: isolate: the first side: no zone or node is called "pariss"; did you mean "paris"?
local c = cluster { primaries = 3, zones = { "paris", "rome", "oslo" } }
isolate "pariss"
