-- expect: :3: resize: memory must be at least 1 MB, as a number of bytes or a string such as "16GB", not "16 gigs"
local c = cluster { primaries = 3, formed = true }
c:resize(c.n1, { memory = "16 gigs" })
