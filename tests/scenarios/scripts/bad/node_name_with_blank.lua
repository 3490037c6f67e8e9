-- expect: :2: node: the name "my node" must start with a letter and contain only letters, digits and _
local n = node { name = "my node" }
