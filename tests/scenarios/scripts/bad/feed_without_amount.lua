-- expect: :3: feed: the number of bytes must be an integer from 0 to 1099511627776, not "much"
local c = cluster { primaries = 3 }
c.n1:feed("much")
