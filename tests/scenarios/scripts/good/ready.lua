-- A rolling restart: a node that is starting counts, and wait_ready waits for it.
local c = cluster { primaries = 3, replicas = 1, node_timeout = "5s" }
c:create()
wait "15s"
c.n1:restart()
expect(c.n1:status() == "dead" and not c:converged() and c:disagreement() == "n1 is starting", "it is not up yet")
expect(c.n1:wait_ready "1ms" == nil, "nor within a millisecond")
local took = c.n1:wait_ready "30s"
expect(took and c.n1:status() == "running" and c.n1:state() == "ok", "ready after %s", took)
for _, each in ipairs(c.nodes) do
  each:restart()
  expect(each:wait_ready "30s" and c:owner(0), "%s is back, and slot 0 has an owner", each)
end
expect(c.n4:replication() == "connected", "a replica is ready when it is in sync")
local lone = node { name = "lone" }
expect(lone:wait_ready "1s", "who knows nobody has only to run")
