-- What lesson 14 says. A sentence about a beat's motion is checked when the next one begins.
local SLOT = 1191
local redirects, moved, dropped, atomic = all "redirected", all "operation_moved", all "data_dropped", all "atomic_migration"

local function keys_on(name) return find(name):call("CLUSTER", "COUNTKEYSINSLOT", SLOT) end
local function is_marked(name) return find(name):nodes():find("%[" .. SLOT .. "%-[<>]%-") ~= nil end

-- Is the piece of this node the next one to move, and does it include the key's slot?
local function moves_next(donor, key)
  return donor == the_cluster:owner(slot_of(key)) and donor:slots() > 5400 and find "n4":slots() % 1365 < 50
end

claim("*%s* needs 4,096 slots", function(added) return added == find "n4" and added:slots() == 0 end)
claim("It starts with *%s*.", function(donor) return donor:slots() == 5462 and #moved == 0 end)
claim("*%s*'s share includes `stock:tea`.", function(donor) return moves_next(donor, "stock:tea") end)
claim("*%s*'s share includes slot 1191, with `cart:mia`.", function(donor) return moves_next(donor, "cart:mia") end)
claim("The shop followed %s redirects, and no request failed.", function(count)
  local on_n4 = ""
  for _, key in ipairs { "cart:mia", "stock:mug", "user:zoe", "cart:zoe", "stock:tea", "user:mia" } do
    if the_cluster:owner(slot_of(key)) == find "n4" then on_n4 = on_n4 .. key .. " " end
  end
  return count == #redirects and #moved == 4096 and find "shop".errors == 0 and on_n4 == "cart:mia stock:tea "
end)
claim("This is an **open slot**.", function() return is_marked "n1" and is_marked "n4" end)
claim("Mia's cart is gone", function() return find "n4":call "EXISTS cart:mia" == 0 and keys_on "n1" == 0 end)
claim("With the slot closed", function() return keys_on "n4" == 4 and not is_marked "n1" and not is_marked "n4" end)
claim("They know the plan", function()
  return the_cluster:owner(SLOT) == find "n1" and atomic[#atomic].keys == 4 and atomic[#atomic].step ~= "done"
end)

answer("What has happened ten minutes later?", function() return keys_on "n1" == 2 and keys_on "n4" == 2 and "Nothing" end)
answer("do with its keys?", function() return dropped[#dropped].node == find "n1" and keys_on "n4" == 2 and "Deletes them" end)
