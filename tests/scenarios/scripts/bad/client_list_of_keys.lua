-- expect: :3: client: keys must be a string such as "order:{1..500}", not the table { "a", "b" }
local c = cluster { primaries = 3 }
c:client { keys = { "a", "b" } }
