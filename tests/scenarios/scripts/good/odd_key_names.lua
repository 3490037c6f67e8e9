-- A moved slot takes along keys whose names need quotes in MIGRATE, alone or beside a plain name.
local c = cluster { primaries = 3, formed = true }
local endings = { "plain", "a b", "a\tb", "a\nb", "a\0b", 'a"b', "a'b", "a\\b", "a\127b", "é", "a\255b" }
wait "1s"
for i, ending in ipairs(endings) do
  local tag = "{" .. i .. "}"
  local slot, names = slot_of(tag), { tag .. ending, tag .. "other" }
  local from = c:owner(slot)
  local to = from == c.n1 and c.n2 or c.n1
  for _, name in ipairs(names) do from:call("SET", name, i) end

  local moved, err = c:move_slot(slot, to, { pipeline = 1 + i % 2 })

  expect(moved and moved.keys == 2, "both keys of ending %d have moved: %s", i, err)
  expect(to:call("GET", names[1]) == tostring(i), "the key with ending %d has its name", i)
  wait "1s"
end
