-- A reshard whose source never replies to MIGRATE ends with an error of the tool, and does not end the script.
local c = cluster { primaries = 3, replicas = 0, keys = 20000, formed = true, node_timeout = "1h" }
local operation = c:reshard { slots = 600, from = c.n2, to = c.n1, background = true }
wait_until(function() return operation.sent > 100 end)
c.n1:freeze()
wait "100ms"
c.n2:freeze()
local result, err = operation:wait()
expect(result == nil and err:find "did not reply to .* %(timeout%)$", "%s", err)
expect(now() >= duration "600s" and now() < duration "601s", "the tool waits once, for ten minutes: %s", now())
expect(operation.text:find "replied with error", "its output has the error: %s", operation.text:sub(-200))
expect(c.n1:slots() < 5461 + 600, "some slots have not moved")
c.n1:thaw()
c.n2:thaw()
wait "1s"
expect(c:fix(), "another operation can use the nodes")
