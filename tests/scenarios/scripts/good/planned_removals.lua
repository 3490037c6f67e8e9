-- A primary that leaves as planned redirects its clients first, so that no request fails or hangs.
local function expect_no_outage(name, size, policy, change)
  local c = cluster { name = name, primaries = 4, replicas = 1, node_timeout = "5s", formed = true }
  wait "1s"
  local shop = c:client { rate = 20, policy = policy }
  change(c)
  wait "9s"
  expect(#c == size, "%s: %d nodes remain", name, size)
  expect(shop.failed == 0, "%s: no request fails", name)
  expect(shop:measures().without_service < duration "500ms", "%s: no request hangs", name)
  shop:stop()
  for _, each in ipairs(c.nodes) do each:kill() end
end

expect_no_outage("reconciled", 6, "go-redis", function(c)
  repeat until not c:reconcile { primaries = 3, replicas = 1 }
end)
expect_no_outage("replaced", 8, nil, function(c) c:replace(c[1]) end)
