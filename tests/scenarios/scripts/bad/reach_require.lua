-- expect: :2: "require" is not available: a scenario is a single file
local json = require "json"
