-- An operator moves three slots of 12 keys and dies after each of its commands in turn: fix mends what is left, and no key is lost.
local c = cluster { primaries = 3, replicas = 0, node_timeout = "2s", formed = true }
local tags = { [0] = "06S", [1] = "Qi", [2] = "5L5" }
for slot, tag in pairs(tags) do
  for i = 1, 12 do c:owner(slot):call("SET", "{" .. tag .. "}" .. i, "value") end
end
local function keys()
  local sum = 0
  for _, each in ipairs(c.nodes) do sum = sum + each:call "DBSIZE" end
  return sum
end
expect(keys() == 36, "three slots of 12 keys")

local commands, done = 0, nil
while not done do
  local why
  done, why = c:reshard { slots = 3, from = c.n1, to = c.n2, pipeline = 5, dies_after = commands }
  if not done and why ~= "the operator was killed" then expect(false, "after %d commands: %s", commands, why) end
  wait "2s"
  if not c:check() then
    local fixed, trouble = c:fix()
    if not fixed then expect(false, "after %d commands, fix: %s", commands, trouble) end
    wait "2s"
  end
  local sound, problems = c:check()
  expect(sound and keys() == 36, "after %d commands: %s, %d keys", commands, problems[1] or "sound", keys())
  for slot = 0, 2 do
    if c:owner(slot) ~= c.n1 then c:move_slot(slot, c.n1) end
  end
  wait "2s"
  commands = commands + 1
end
expect(commands > 30, "%d commands in all, and it was killed after each", commands - 1)
