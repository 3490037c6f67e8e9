-- expect: :3: a question has only reveal(); did you mean "reveal"?
local q = predict { "Who?", choices = { "a", "b" }, answer = 1 }
q:revael()
