-- What lesson 3 says.
local function size(name) return find(name):call "DBSIZE" end

claim("The hash of `ann` is %s. We divide it by three. The remainder is 1, and it names *%s*.", function(hash, server)
  return hash == 2326 and hash % 3 == 1 and server:call("GET", "ann") == "hello"
end)
claim("Now we write %s keys. *s1* has %s of them, *s2* %s and *s3* %s. No key is on two servers.", function(all, first, second, third)
  return size "s1" == first and size "s2" == second + 1 and size "s3" == third and first + second + third == all -- and ann
end)
claim("Clients ask for all %s keys. For %s of them they ask the wrong server, and it answers nil.", function(keys, lost)
  local moved = 0
  for i = 1, keys do
    local hash = hash_of("user:" .. i)
    if hash % 3 ~= hash % 4 then moved = moved + 1 end
  end
  return keys == 10000 and lost == moved
end)
claim("*n4* got a quarter of the slots, with %s of %s keys. All other keys stayed where they were.", function(keys, total)
  return size "n4" == keys and keys > 0 and size "n1" + size "n2" + size "n3" + size "n4" == total and find "n4":slots() == 4096
end)
claim("With remainders, %s %% of the keys move from 10 to 11 servers. With slots, %s %% move.", function(remainders, slots)
  return math.abs(remainders - 100 * 10 / 11) < 0.8 and math.abs(slots - 100 / 11) < 0.8
end)

answer("How many of the keys have to move to another server now?", function()
  return not find "s3":call("GET", "ann") and "three quarters"
end)
answer("How many of the keys have to move this time?", function() return size "n4" * 4 > 9000 and size "n4" * 4 < 11000 and "a quarter" end)
