-- Twenty clients send ten requests per second each.
local c = cluster { primaries = 3, replicas = 1, formed = true }
for _ = 1, 20 do c:client { rate = 10, keys = "key:{1..100}" } end
wait(setting("time", "1h"))
