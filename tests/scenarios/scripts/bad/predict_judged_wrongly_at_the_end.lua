-- expect: predict "Who?": the result of answer() must be an integer from 1 to 2, not "a"
predict { "Who?", choices = { "a", "b" }, answer = function() return "a" end }
