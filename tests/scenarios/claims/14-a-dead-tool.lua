-- What lesson 14 says. A sentence about a beat's motion is checked when the next one begins.
local SLOT = 1191
local redirects, moved, dropped = all "redirected", all "operation_moved", all "data_dropped"

local function keys_on(name) return find(name):call("CLUSTER", "COUNTKEYSINSLOT", SLOT) end
local function is_marked(name) return find(name):nodes():find("%[" .. SLOT .. "%-[<>]%-") ~= nil end

claim("add a fourth primary, *%s*. To", function(added) return added == find "n4" and added:slots() == 0 end)
claim("halfway through those of *%s*.", function(donor) return donor:slots() == 5462 and #moved == 0 end)
claim("or start the other %s.", function(count) return count == 1364 - SLOT and find "n1":slots() == 4096 + count + 1 end)
claim("and only %s redirects", function(count)
  local on_n4 = ""
  for _, key in ipairs { "cart:mia", "stock:mug", "user:zoe", "cart:zoe", "stock:tea", "user:mia" } do
    if the_cluster:owner(slot_of(key)) == find "n4" then on_n4 = on_n4 .. key .. " " end
  end
  return count == #redirects and find "n4":slots() == 4096
    and #moved == 4096 and find "shop".errors == 0 and on_n4 == "cart:mia stock:tea "
end)
claim("is now an **open slot**.", function() return is_marked "n1" and is_marked "n4" end)
claim("Mia's cart is gone", function() return find "n4":call "EXISTS cart:mia" == 0 and keys_on "n1" == 0 end)
claim("Only then do we change the owner.", function() return the_cluster:owner(SLOT) == find "n1" and keys_on "n4" == 4 end)
-- Redis 8 no longer counts the keys of n4 once the beat has cleared its mark.
claim("try another shortcut", function() return is_marked "n1" and is_marked "n4" and keys_on "n1" == 2 end)
claim("The usual repair is", function() return find "n1":owner(SLOT) == find "n4" and not is_marked "n1" and not is_marked "n4" end)
claim("Back to the open slot.", function() return keys_on "n4" == 2 and is_marked "n1" and is_marked "n4" end)

answer("ten minutes later?", function() return keys_on "n1" == 2 and keys_on "n4" == 2 and "Two on each node" end)
answer("Which keys survive?", function() return dropped[#dropped].node == find "n1" and keys_on "n4" == 2 and "Those on n4" end)
