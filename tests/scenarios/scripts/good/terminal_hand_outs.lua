-- The terminal accepts the prefixes of hand-outs, and explains a word that is not a whole node ID.
local c = cluster { primaries = 3, replicas = 1, formed = true, requirepass = "secret", masterauth = "secret" }

local function answers(line, node, note)
  local output, status, notes = terminal(line .. " cluster myid")
  expect(status == 0 and output == '"' .. node:id() .. '"\n', "%s reaches %s: %s", line, node, output)
  expect(note and notes:find(note, 1, true) or not note and notes == "", "the notes of %s: %s", line, notes)
end
local function explains(line, note)
  local _, _, notes = terminal(line)
  expect(notes:find(note, 1, true), "the notes of %s: %s", line, notes)
end
local function is_locked_out() return terminal "redis-cli -h n1 ping":find "NOAUTH" end

answers("REDISCLI_AUTH=secret redis-cli -h n2", c.n2)
answers("docker exec -it -e REDISCLI_AUTH=secret n3 redis-cli", c.n3)
expect(is_locked_out(), "the password of one line is forgotten")
terminal "export REDISCLI_AUTH=secret"
answers("docker exec n2 redis-cli -c -p 6379", c.n2)
answers("docker compose -f c.yml exec -T n4 redis-cli -h localhost", c.n4)
answers("docker-compose exec redis-node-5 redis-cli", c.n5, "taken to be n5")
answers("podman exec cache redis-cli", c.n1, "taken to be n1")
answers("docker exec cache redis-cli -h n6", c.n6)
answers("kubectl -n prod exec -it redis-cluster-0 -c redis -- redis-cli", c.n1, "taken to be n1")
answers("kubectl exec n3 -- valkey-cli", c.n3)
expect(terminal "docker exec n1 redis-cli cluster nodes | grep -c master" == "3\n", "a pipe follows the container")
expect(select(2, terminal "docker exec n1 redis-cli --cluster check 10.0.0.1:6379") == 0, "the tool has the password")
explains("watch redis-cli cluster nodes", "has no watch")
explains("watch -n 1 'valkey-cli -p 7000 cluster nodes | grep fail'", "has no watch")
explains("time redis-cli ping", "has no time command")
explains("watch counter", "WATCH is a Redis command")
explains("docker rm n1", "pkill -f n1")
explains("docker exec -it n1 bash", "put the command after its name")
explains("kubectl exec", "put the command after its name")
explains("export PORT=7000", "The only variables")
explains("export", "The only variables")
explains("REDISCLI_AUTH=secret", "put export before it")

local id = c.n2:id()
for word, kind in pairs { n2 = "the name", [id:sub(1, 6)] = "only the start of the ID", [id:sub(1, 6) .. "…"] = "only the start of the ID",
  ["10.0.0.2:6379"] = "the address" } do
  for _, line in ipairs {
    "-h n5 cluster replicate %s", "-h n1 cluster forget %s", "-h n1 cluster replicas %s", "-h n1 cluster count-failure-reports %s",
    "-h n1 cluster setslot 0 migrating %s", "-h n3 cluster setslot 0 importing %s", "-h n1 cluster setslot 0 node %s",
    "--cluster del-node 10.0.0.1:6379 %s", "--cluster reshard 10.0.0.1:6379 --cluster-slots 1 --cluster-from all --cluster-to %s",
    "--cluster add-node 10.0.0.9:6379 10.0.0.1:6379 --cluster-slave --cluster-master-id %s",
  } do
    explains("redis-cli " .. line:format(word), ("That is %s of n2; this command needs its whole ID, %s"):format(kind, id))
  end
end
explains("redis-cli -h n1 cluster forget nobody", "A node ID has 40 digits")

terminal "unset REDISCLI_AUTH"
expect(is_locked_out(), "the password is unset")
