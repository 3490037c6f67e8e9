-- A slot with twelve keys moves slowly to a new primary while a client reads them.
title "Slot migration"
local c = cluster { primaries = 3, formed = true, node_timeout = "5s", link = { latency = "200us", jitter = "100us" } }
for i = 1, 12 do c.n1:call("SET", "{cart58}:" .. i, i .. " apples") end
local target = c:add_node(node { name = "n4", node_timeout = "5s" })
c:client { name = "cart", rate = 20, keys = "{cart58}:{1..12}", mix = { get = 1 } }
wait "3s"
c:move_slot(1179, target, { pace = "500ms", pipeline = 1 })
wait "15s"
