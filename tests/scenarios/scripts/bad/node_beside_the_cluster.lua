-- expect: :3: the cluster has no "n4": that node is not a member; add it with c:add_node(find "n4"), or refer to it as find "n4"
local c = cluster { primaries = 3, formed = true }
node {} print(c.n4)
