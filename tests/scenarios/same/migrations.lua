-- Slots that migrate under the hands of clients, for `make same-traces`: key by key, and some primaries die half-way.
local c = cluster { primaries = 4, replicas = 1, node_timeout = "2s" }
c:create()
wait_until(function() return c:converged() end, "60s")
local shops = {}
for i = 1, 3 do
  shops[i] = c:client { name = "shop" .. i, rate = 100, keys = ("{cart%d}:{1..40}"):format(i), mix = { set = 1, get = 1 } }
end
wait "2s"

for round = 1, 20 do
  local slot, others = slot_of("cart" .. math.random(3)), {}
  local from = c:owner(slot)
  for _, each in ipairs(c:primaries()) do
    if each ~= from then others[#others + 1] = each end
  end
  local to = others[math.random(#others)]
  pcall(function() -- a dead node takes no commands
    to:call("CLUSTER", "SETSLOT", slot, "IMPORTING", from:id())
    from:call("CLUSTER", "SETSLOT", slot, "MIGRATING", to:id())
    for _, key in ipairs(from:call("CLUSTER", "GETKEYSINSLOT", slot, 100)) do
      from:call("MIGRATE", to.ip, to.port, key, 0, 1000)
      wait(duration "1ms" * math.random(1, 30))
      if round % 5 == 0 and math.random() < 0.1 then from:kill() end
    end
    to:call("CLUSTER", "SETSLOT", slot, "NODE", to:id())
    from:call("CLUSTER", "SETSLOT", slot, "NODE", to:id())
  end)
  wait(duration "1ms" * math.random(1, 1500))
  for _, each in ipairs(c.nodes) do
    if round % 5 == 2 and each:status() == "dead" then each:restart() end
  end
end
wait "10s"
for i, shop in ipairs(shops) do
  shop:stop()
  report("moved and asked, shop " .. i, ("%d, %d"):format(shop.moved, shop.asked))
end
wait "2s"
