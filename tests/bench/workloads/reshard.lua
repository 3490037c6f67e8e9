-- An empty primary receives 4,096 slots while a client works. Setting: keys.
local lines = {}
local function id(number) return string.rep(tostring(number), 40) end
for i, slots in ipairs { "0-5460", "5461-10922", "10923-16383", "" } do
  lines[i] = string.format("%s 10.0.0.%d:6379@16379 master - 0 0 %d connected %s", id(i), i, i, slots)
end
for i = 1, 3 do
  lines[4 + i] = string.format("%s 10.0.0.%d:6379@16379 slave %s 0 0 %d connected", id(4 + i), 4 + i, id(i), i)
end
local c = cluster { node_timeout = "5s", keys = setting("keys", 200000), like = table.concat(lines, "\n") }
c:client { name = "shop", rate = 200, mix = { set = 1, get = 1 } }
wait "1s"
local target
for _, each in ipairs(c.nodes) do
  if each.ip == "10.0.0.4" then target = each end
end
local result, err = c:reshard { slots = 4096, to = target }
expect(result and result.slots > 4093 and target:slots() == result.slots, "all slots have moved: %s", err)
