-- expect: isolate: the first side: unknown zone or node "paris"; valid names
local c = cluster { primaries = 3 }
isolate "paris"
