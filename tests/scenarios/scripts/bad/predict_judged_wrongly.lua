-- expect: :2: predict "Who?": the result of answer() must be an integer from 1 to 2, not 3
local q = predict { "Who?", choices = { "a", "b" }, answer = function() return 3 end } q:reveal()
