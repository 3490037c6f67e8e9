-- expect: no zone or node is called "paris"
local c = cluster { primaries = 3 }
isolate "paris"
