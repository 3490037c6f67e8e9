-- expect: :2: predict wants a question and its choices
predict { "Who wins?", "n4", "n5" }
