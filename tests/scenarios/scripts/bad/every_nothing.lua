-- expect: :2: every: the period must be greater than 0
every("0s", function() end)
