-- expect: :2: undefined variable "predikt"; did you mean "predict"?
predikt { "x", choices = { "a", "b" }, answer = 1 }
