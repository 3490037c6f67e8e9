-- A failover and the return of the old primary, awaited with conditions that query every node.
local c = cluster { primaries = 5, replicas = 1, node_timeout = "5s", formed = true }

local function is_served()
  for _, each in ipairs(c.nodes) do
    if each:status() == "running" and each:state() ~= "ok" then return false end
  end
  return c:owner(0) ~= nil
end

local function is_replicated()
  for _, each in ipairs(c.nodes) do
    if each:role() == "replica" and each:replication() ~= "connected" then return false end
  end
  return c.n1:role() == "replica" and c:converged()
end

wait "2s"
c.n1:kill()
expect(wait_until(is_served, "60s"), "all slots are served again")
c.n1:restart()
expect(wait_until(is_replicated, "60s"), "every replica is synchronized")
