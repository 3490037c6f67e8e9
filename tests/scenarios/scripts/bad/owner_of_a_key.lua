-- expect: :3: owner wants a slot; that of a key is slot_of("hello")
local c = cluster { primaries = 3 }
print(c:owner "hello")
