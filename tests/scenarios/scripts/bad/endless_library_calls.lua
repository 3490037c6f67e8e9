-- expect: :3: more than 20 million steps
local text = ("a"):rep(7e6)
while true do utf8.offset(text, 7e6) end
