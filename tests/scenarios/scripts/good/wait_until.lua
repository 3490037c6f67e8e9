-- What wait_until takes for a condition.
local c = cluster { primaries = 3, formed = true }
local function settled()
  if c:converged() then return true end
end
expect(wait_until(settled, "5s"), "a function of the script")
expect(wait_until(function() if now() > "1s" then return now() end end, "5s") , "one that sometimes returns")
expect(wait_until(function()
  return c:owner(0)
end, "5s"), "on lines of its own")
expect(wait_until(function() return false end, "1s") == nil, "the limit passes")
expect(wait_until(now, "1s"), "a word of the language")
