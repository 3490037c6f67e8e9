-- The terminal takes a container's name for a host name, and stops and starts containers.
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s" }

local function succeeds(line)
  local output, status, notes = terminal(line)
  expect(status == 0, "%s succeeds: %s%s", line, output, notes)
  return output
end
local function reaches(line, node) expect(succeeds(line .. " cluster myid") == '"' .. node:id() .. '"\n', "%s reaches %s", line, node) end

succeeds("docker exec -it redis-node-0 redis-cli --cluster create redis-node-0:6379 redis-node-1:6379 redis-node-2:6379 " ..
  "redis-node-3:6379 redis-node-4:6379 redis-node-5:6379 --cluster-replicas 1 --cluster-yes")
expect(#c:primaries() == 3, "the cluster is created")
reaches("redis-cli -h redis-node-1", c.n2)
reaches("docker exec redis-node-5 redis-cli", c.n6)
reaches("docker exec cache-node-1 redis-cli", c.n1)
reaches("redis-cli -h cache-node-2", c.n2)
reaches("redis-cli -u redis://cache3:6379", c.n3)
reaches("redis-cli -h lab-redis-4-1", c.n4)
reaches("redis-cli -h db-2.db.default.svc.cluster.local", c.n3)
for _, host in ipairs { "cache-node-7", "n0", "n7", "cache", "cache-2.example.com" } do
  expect(terminal("redis-cli -h " .. host .. " ping"):find "Name or service not known", "%s is no node", host)
end
reaches("docker exec cache redis-cli -h cache", c.n1)

wait "8s"
local id = c.n1:id()
expect(succeeds "docker stop cache-node-1" == "cache-node-1\n" and c.n1:status() ~= "running", "stop returns after the exit")
expect(terminal "redis-cli -h cache-node-1 ping":find "Connection refused", "a stopped container refuses connections")
wait "6s"
succeeds "docker compose start cache-node-1 n2"
wait "3s"
expect(c.n1:id() == id and succeeds "redis-cli -h n1 role":find "slave", "the node returns as a replica")
succeeds "docker pause n6"
expect(c.n6:status() == "frozen", "pause freezes")
succeeds "docker unpause n6"
expect(c.n6:status() == "running", "unpause resumes")
succeeds "docker restart n6"
expect(succeeds "redis-cli -h n6 info server":find "uptime_in_seconds:[01]%s", "restart starts a new process")
succeeds "podman kill n5 n6"
expect(c.n5:status() == "dead" and c.n6:status() == "dead", "kill ends both")

local output, status = terminal "docker stop cache-node-9"
expect(status == 1 and output:find "No such container", "an unknown container is an error: %s", output)
for _, line in ipairs { "docker stop", "docker stop -t 3 n2", "docker rm n2", "kubectl stop n2", "docker" } do
  expect(select(2, terminal(line)) == 2 and c.n2:status() == "running", "%s is refused", line)
end
