-- expect: :2: setmetatable: "__gc" is not supported in a scenario
setmetatable({}, { __gc = function() end })
