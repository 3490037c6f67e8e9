-- expect: :3: owner expects a slot number; for a key, use slot_of("hello")
local c = cluster { primaries = 3 }
print(c:owner "hello")
