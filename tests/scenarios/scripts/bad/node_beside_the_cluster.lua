-- expect: :3: the cluster has no "n4": it was made on its own; c:add_node(find "n4")
local c = cluster { primaries = 3, formed = true }
node {} print(c.n4)
