-- expect: :3: pairs expects a table, not a cluster; use c.nodes
local c = cluster { primaries = 3 }
for name, n in pairs(c) do n:kill() end
