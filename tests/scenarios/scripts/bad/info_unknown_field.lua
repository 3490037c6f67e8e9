-- expect: :3: info() has no "cluster_slots_failed"; did you mean "cluster_slots_fail"?
local c = cluster { primaries = 3, formed = true }
print(c.n2:info().cluster_slots_failed)
