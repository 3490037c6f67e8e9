-- valkey-cli removes a node that is down; redis-cli does not find it.
for _, version in ipairs { "redis-8.6", "valkey-9.1" } do
  local c = cluster { primaries = 3, replicas = 1, node_timeout = "1s", formed = true, profile = version }
  local primary = c.nodes[1]
  local replica = c:replicas_of(primary)[1]
  replica:kill()
  wait "3s"
  expect(primary:sees(replica), "the dead replica is still listed")
  local done, err = c:del_node(replica)
  if version == "valkey-9.1" then
    expect(done and primary:sees(replica) == nil, "Valkey forgets the node: %s", err)
  else
    expect(not done and err:find "No such node ID", "Redis refuses: %s", err)
    expect(primary:sees(replica), "and keeps the node")
  end
end
