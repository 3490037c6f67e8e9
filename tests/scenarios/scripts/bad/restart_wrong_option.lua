-- expect: :4: restart: unknown option "wip"; did you mean "wipe"?
local c = cluster { primaries = 3 }
c.n1:kill()
c.n1:restart { wip = true }
