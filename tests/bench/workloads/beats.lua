-- A long lesson. The cost of its slides should be proportional to the number of beats.
local c = cluster { primaries = 3, replicas = 1, formed = true }
for i = 1, setting("beats", 300) do
  c:set("key:" .. i, "value")
  beat("The client has written key %d.", i)
  wait "1s"
end
