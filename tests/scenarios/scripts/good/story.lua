-- The story: title, step, say, predict, expect, report.
title("The %s of a primary", "death")
step "First"
say "100% of the slots"
say("%s owns %d slots, %.1f %% of all", "n1", 5461, 33.33)
print("several", 3, true, nil, duration "1s")
local known = predict { "How long?", choices = { "not at all", "about 6 s" }, answer = 2 }
local judged = predict { "And now?", choices = { "one", "two" }, answer = function() return now() > "0s" and 2 or 1 end }
predict { "What else?", choices = { "this", "that" }, answer = function() end }
known:reveal()
judged:reveal()
judged:reveal() -- once is enough
expect(true)
expect("anything but nil and false", "truth")
expect(expect(1 == 1, "it returns what it was given") == true, "true")
report("took", duration "6.2345s")
report("count", 3)
report("share", 0.25)
report("who", node {})

-- A long text is printed whole, in pieces that end where a line does.
local lines, said = {}, 0
for i = 1, 400 do lines[i] = "line " .. i .. " of ä long text" end
print(table.concat(lines, "\n"))
print(("ä"):rep(3000))
