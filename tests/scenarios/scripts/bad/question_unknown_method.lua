-- expect: :3: a question has no "revael"; did you mean "reveal"?
local q = predict { "Who?", choices = { "a", "b" }, answer = 1 }
q:revael()
