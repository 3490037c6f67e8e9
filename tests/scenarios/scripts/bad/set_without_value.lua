-- expect: :3: set expects a key and a value, as in c:set("foo", 1)
local c = cluster { primaries = 3, formed = true }
c:set "foo"
