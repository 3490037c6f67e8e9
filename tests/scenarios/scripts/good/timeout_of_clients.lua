-- `timeout` among the options is the directive of redis.conf, as long as it can be meant.
local c = cluster { primaries = 3, timeout = 300 }
c:create()
expect(c.n1:call("CONFIG GET timeout")[2] == "300", "idle clients stay for 300 s")
expect(c.n1:call("CONFIG GET cluster-node-timeout")[2] == "15000", "and nodes have their own")
for _, value in ipairs { 5000, 15000, "5s" } do
  expect(not pcall(node, { timeout = value }), "%s is no time for idle clients", value)
end
