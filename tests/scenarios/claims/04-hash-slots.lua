-- What lesson 4 says.
claim("Redis computes a number from each key, its CRC16. For the key `foo` it is %s.", function(number)
  return number == 44950 and number % 16384 == slot_of "foo"
end)
claim("*%s* owns slot %s, so *%s* stores the key.", function(owner, slot, holder)
  return owner == the_cluster:owner(slot) and slot == slot_of "foo" and holder == owner and holder:call("GET", "foo") == "bar"
end)
claim("Their slots are %s and %s. Similar keys have very different slots.", function(first, second)
  return first == slot_of "user:1001" and second == slot_of "user:1002"
end)
claim("*n1* has %s keys, *n2* %s and *n3* %s.", function(...)
  for i, count in ipairs { ... } do
    if find("n" .. i):call "DBSIZE" ~= count then return false end
  end
  return true
end)
claim("So all these keys are in slot %s, and *%s* has them all.", function(slot, node)
  return slot == slot_of "{shop}" and node:call("CLUSTER", "COUNTKEYSINSLOT", slot) == 2000
end)

answer("Where are their slots?", function() return math.abs(slot_of "user:1001" - slot_of "user:1002") > 1 and "anywhere" end)
answer("How will the three primaries share", function() return find "n1":call "DBSIZE" * 2 < 10000 and "nearly evenly" end)
