-- expect: :2: spawn passes at most 15 arguments to its function
spawn(function() end, table.unpack({}, 1, 200000))
