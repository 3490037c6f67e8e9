-- expect: :3: reveal wants its question, as in q:reveal()
local q = predict { "Who?", choices = { "a", "b" }, answer = 1 }
q.reveal()
