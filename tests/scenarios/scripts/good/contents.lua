-- Tables show their contents: in a fixed order, and bounded.
local c = cluster { formed = true }
expect(tostring { 1, "a\n", z = true, a = { c.n1 }, ["b c"] = duration "1s" } == [[{ 1, "a\n", a = { n1 }, ["b c"] = 1 s, z = true }]], "order")
local loop = { [{}] = 1 }
loop.self = loop
expect(("%s"):format(loop) == "{ self = {...}, ... 1 more }", "%s", loop)
expect(tostring { { { { { 1 } } } } } == "{ { { { {...} } } } }" and tostring {} == "{}", "depth")
local list = {}
for i = 1, 5000 do list[i] = i end
expect(#tostring(list) <= 600 and tostring(list):find "^{ 1, 2, .*, %.%.%. %d+ more }$", "a long list")
expect(tostring(c:measures()):find "without_service", "a large field does not hide the others")
expect(select(2, pcall(wait, { 5 })):find "not the table { 5 }", "in a message")
