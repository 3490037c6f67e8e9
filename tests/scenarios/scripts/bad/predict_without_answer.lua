-- expect: :2: predict expects answer: the number of the correct choice, or a function that returns it
predict { "Who?", choices = { "a", "b" } }
