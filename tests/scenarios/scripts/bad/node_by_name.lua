-- expect: must be a node, not "n2"; write find("n2") for that node
local c = cluster { primaries = 3, formed = true }
c:move_slot(5, "n2")
