-- expect: :3: node: a host called "a" already exists
local n = node { name = "a" }
local m = node { name = "a" }
