-- Old healed faults are forgotten, so that memory does not grow with them.
local c = cluster { primaries = 3, formed = true }
local first, kept = isolate(c.n1), isolate(c.n2)
first:heal()
for _ = 1, 1100 do cut(c.n1, c.n3):heal() end
for _, old in ipairs { first, fault(1) } do
  local ok, why = pcall(heal, old)
  expect(not ok and why:find("already healed") ~= nil, "a forgotten fault is still known to be healed")
end
expect(fault(2) == kept, "an active fault is never forgotten")
expect(isolate(c.n3) == fault(1103), "forgotten faults keep their numbers")
heal()
expect(wait_until(function() return c:converged() end, "30s"), "heal ends it")
