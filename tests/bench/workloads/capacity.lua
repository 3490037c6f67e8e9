-- The work of lesson 19: two rebalances, saturated weighted clients, a hot key, a blocked node, and single commands.
local options = { node_timeout = "5s", save = "" }
local c = cluster { primaries = 3, node_timeout = options.node_timeout, save = options.save, formed = true }

local function await_convergence()
  expect(wait_until(function() return c:converged() end, "1min"), "the cluster converges")
end

local function saturate(client, span)
  client:go()
  local start = now()
  wait(span)
  expect(#c:measures { from = start, to = now() }.nodes > 0, "the nodes have executed requests")
  client:stop()
  wait "6s"
end

local crowd = c:client { name = "crowd", loops = 2000, weight = 200, keys = "product:{1..10000}" }
saturate(crowd, "700ms")
for _, added in ipairs { 3, 6 } do
  for _ = 1, added do c:add_node(node(options)) end
  await_convergence()
  expect(c:rebalance { use_empty = true, pipeline = 100 }, "the slots are rebalanced")
  await_convergence()
  saturate(crowd, "700ms")
end
saturate(c:client { name = "fans", loops = 2000, weight = 5, keys = "product:{1..10000}", mix = { get = 1 },
                    hot = { keys = 1, share = "30%" } }, "1100ms")

local shop = c:client { name = "shop", rate = 300, keys = "cart:{1..3000}", mix = { set = 1, get = 2 } }
saturate(c:client { name = "report", loops = 500, weight = 100, keys = "{report}:{1..5000}" }, "5s")
c:owner(slot_of "{report}"):call("DEBUG", "SLEEP", 9)
await_convergence()
shop:stop()
wait "1s"

for i = 1, 3000 do c:set("cart:" .. i, "full") end
local found = 0
for i = 1, 6000 do found = found + (c:get("cart:" .. i) and 1 or 0) end
expect(found == 3000, "%d of 3,000 carts are found", found)
