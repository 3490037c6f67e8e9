-- expect: :2: predict expects a question and its choices, as in predict { "Who wins?", choices = { "n4", "n5" }, answer = 1 }
predict { "Who wins?", "n4", "n5" }
