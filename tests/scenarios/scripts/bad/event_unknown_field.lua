-- expect: :5: the event failed has no "node_name"
local c = cluster { primaries = 3, node_timeout = "1s", formed = true }
c.n1:kill()
on("failed", function(e)
  print(e.peer, e.node_name)
end)
wait "5s"
