-- expect: :3: unknown node "n9"; did you mean "n1"?
local c = cluster { primaries = 3 }
find("n9"):kill()
