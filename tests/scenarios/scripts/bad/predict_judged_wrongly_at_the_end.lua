-- expect: predict "Who?": what answer() returns must be a whole number from 1 to 2, not "a"
predict { "Who?", choices = { "a", "b" }, answer = function() return "a" end }
