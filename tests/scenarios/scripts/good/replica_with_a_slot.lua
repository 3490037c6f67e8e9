-- A replica that was given a slot fails an assertion when it follows another primary (protocol.md §9.1).
for i, profile in ipairs { "redis-7.0", "redis-8.6", "valkey-9.1.0" } do
  step(profile)
  local c = cluster { name = "c" .. i .. "n", primaries = 3, replicas = 1, formed = true, profile = profile }
  local replica = c:replicas_of(c[1])[1]
  local connection = replica:connect()
  for _, line in ipairs { "MULTI", "CLUSTER DELSLOTS 0", "CLUSTER ADDSLOTS 0", "CLUSTER REPLICATE " .. c[2]:id() } do
    connection:call(line)
  end
  expect(not connection:call "EXEC", "EXEC gets no reply")
  wait "10ms"
  expect(replica:status() == "dead", "the process has ended")
  expect(tostring(replica:log()):find("'myself->numslots == 0' is not true", 1, true), "its log has the assertion")
  replica:restart()
  wait "1s"
  expect(c:replicas_of(c[1])[1] == replica and replica:slots() == 0, "nodes.conf is unchanged")
end

step "the same happens when it follows the successor of its primary"
local c = cluster { primaries = 3, replicas = 2, formed = true }
local successor, other = table.unpack(c:replicas_of(c[1]))
cut(other, c[3])
other:call "CLUSTER DELSLOTS 16383"
other:call "CLUSTER ADDSLOTS 16383"
successor:call "CLUSTER FAILOVER TAKEOVER"
wait "1s"
expect(other:status() == "dead", "the process has ended")
