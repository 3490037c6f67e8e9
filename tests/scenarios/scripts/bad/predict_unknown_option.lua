-- expect: :2: predict: unknown option "choises"; did you mean "choices"?
predict { "Who?", choises = { "a", "b" }, answer = 1 }
