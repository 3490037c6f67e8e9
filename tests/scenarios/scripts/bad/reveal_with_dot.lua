-- expect: :3: call reveal with a colon, as in question:reveal()
local q = predict { "Who?", choices = { "a", "b" }, answer = 1 }
q.reveal()
