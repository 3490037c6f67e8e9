-- expect: :3: cut: the first side must be a node, a list of nodes such as { c.n1, c.n2 }, or a zone name, not nil
local c = cluster { primaries = 3 }
cut(nil, c.n1)
