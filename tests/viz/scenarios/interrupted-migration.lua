-- A slot moves back to its first owner. The operator crashes halfway, and the target's mark is cleared by hand.
title "Interrupted migration"
local c = cluster { primaries = 3, formed = true, link = { latency = "200us", jitter = "100us" } }
c:client { name = "shop", rate = 50, keys = "item:{1..500}" }
wait "1s"
c:reshard { slots = 1200, from = c.n1, to = c.n2 }
wait "6s"
for i = 1, 12 do c.n2:call("SET", "{cart58}:" .. i, "x") end
local arrived = 0
on("slot_keys", function(e) if e.node == c.n1 then arrived = e.keys end end)
local move = c:move_slot(1179, c.n1, { pace = "300ms", pipeline = 1, background = true })
expect(wait_until(function() return arrived == 7 end, "1min"), "seven keys have moved")
move:kill()
wait "2s"
c.n1:setslot(1179, "stable")
wait "2s"
