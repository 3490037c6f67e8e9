-- The functions for real clients without `serve`: their arguments, and that they disturb nothing else.
local c = cluster { primaries = 3, formed = true }
local all, shop = real_clients(), real_clients "shop-api"
expect(all == real_clients() and shop == real_clients "shop-api" and all ~= shop, "each program has one machine")
expect(client().name == "client1", "other clients keep their default names")

local function refuses(words, ...)
  local ok, why = pcall(...)
  expect(not ok and why:find(words, 1, true) ~= nil, "%s: %s", words, tostring(why))
end
refuses("expects the name of a program", real_clients, "")
refuses("expects the name of a program", real_clients, ("x"):rep(24))
refuses("expects the name of a program", real_clients, c.n1)
refuses("from must be a node", drop_reply, { from = shop })
refuses("to must be a result of real_clients", drop_reply, { from = c.n1, to = c.n2 })
refuses("count", drop_reply, { from = c.n1, count = -1 })
refuses("call allow_commands first", command_counts)
refuses("expects names of commands", allow_commands, { 1 })
refuses("\"CLUSTER SLOT\" is not a Redis command", allow_commands, { "GET", "CLUSTER SLOT" })

allow_commands { "get", "CLUSTER" }
cut(all, c)
drop_reply { from = c.n1, to = shop }
expect(c.n1:call "INCR b" == 1, "calls of the scenario are not those of a real client")
expect(#command_counts() == 0, "calls of the scenario are not counted")
wait "20s"
expect(c:converged(), "the nodes still reach each other")
