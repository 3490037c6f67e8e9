-- expect: :3: at: 1 s is in the past; the current time is 2 s
wait "2s"
at("1s", function() end)
