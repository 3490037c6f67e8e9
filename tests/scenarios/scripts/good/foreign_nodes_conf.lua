-- A node starts from the nodes.conf of another cluster, whose other nodes are not in the run (protocol.md §2.7).
local ids = { ("a"):rep(40), ("b"):rep(40), ("c"):rep(40) }
local function file_of(me)
  local lines, slots = {}, { "0-5460", "5461-10922", "10923-16383" }
  for i, id in ipairs(ids) do
    lines[i] = ("%s fd12::%d:0@16380,db.example,tls-port=6380 %smaster - 0 1766000000000 %d connected %s\n")
      :format(id, i, i == me and "myself," or "", i, slots[i])
  end
  return table.concat(lines) .. "vars currentEpoch 3 lastVoteEpoch 0\n"
end

local c = cluster { primaries = 3, node_timeout = "3s", profile = "valkey-9.1",
  conf = "port 0\ntls-port 6380\ntls-cluster yes" }
local function restore(i)
  c[i]:kill()
  c[i]:write_nodes(file_of(i))
  c[i]:restart { ip = "fd12::" .. i }
end

step "Alone, it suspects the others and refuses requests"
restore(1)
wait "5s"
expect(c.n1:id() == ids[1] and c.n1:state() == "fail", "it runs as the node of the file")
expect(c.n1:nodes():find(ids[2] .. " fd12::2:6380@16380,db.example master,fail? ", 1, true), "%s", c.n1:nodes())
expect(tostring(c:explain()):find "node bbbbbbbb", "the diagnosis names an absent node by its ID: %s", c:explain())

local repair = c:explain().repairs[1]
expect(c:explain().causes[1].id == "absent-node" and repair, "a cause, and a repair")

step "Other hosts start with the other files later, and the cluster is whole"
restore(2)
wait "1s"
restore(3)
expect(wait_until(function() return c:converged() and c.n1:state() == "ok" end, "10s"), "%s", c:disagreement())
expect(not c.n1:nodes():find "db.example", "the host name of the file lasts until a heartbeat without one")
expect(c:owner(16000) == c.n3 and select(2, c.n1:call "GET foo") == "MOVED 12182 fd12::3:6380",
  "n3 has the slots of its file")
