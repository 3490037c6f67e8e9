-- expect: :2: predict: answer must be an integer from 1 to 2, not 3
predict { "Who?", choices = { "a", "b" }, answer = 3 }
