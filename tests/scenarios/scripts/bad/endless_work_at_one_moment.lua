-- expect: more than 100 million steps without virtual time advancing; a loop must wait for longer than 0
local text = ("a"):rep(7e6)
while true do string.format("%.1s", text) wait "0s" end
