-- expect: more than 100 million steps at one moment
local text = ("a"):rep(7e6)
while true do string.format("%.1s", text) wait "0s" end
