-- expect: say: cannot format the values: __tostring must return a string
say('%s', setmetatable({}, { __tostring = function() end }))
