-- A long lesson. The cost of its slides should be proportional to the number of beats.
local c = cluster { primaries = 3, replicas = 1, formed = true }
for i = 1, setting("beats", 300) do
  beat("The client writes key %d.", i)
  c:set("key:" .. i, "value")
  wait "1s"
end
