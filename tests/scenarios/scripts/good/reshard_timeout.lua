-- A reshard whose source never replies to MIGRATE ends with an error of the tool, and does not end the script.
local c = cluster { primaries = 3, replicas = 0, keys = 20000, formed = true, node_timeout = "1h" }
local operation = c:reshard { slots = 600, from = c.n2, to = c.n1, background = true }
wait_until(function() return operation.sent > 100 end)
c.n1:freeze()
wait "100ms"
c.n2:freeze()
local result, err = operation:wait()
expect(result == nil and err:find "did not reply to .* %(timeout%)$", "%s", err)
