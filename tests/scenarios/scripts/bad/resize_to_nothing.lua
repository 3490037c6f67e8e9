-- expect: :3: resize: memory must be bytes, from "1MB" on, as in "16GB", not "16 gigs"
local c = cluster { primaries = 3, formed = true }
c:resize(c.n1, { memory = "16 gigs" })
