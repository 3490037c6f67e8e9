-- expect: :3: more than 20 million steps without waiting
local c = cluster { primaries = 3, formed = true }
while c:explain().healthy do end
