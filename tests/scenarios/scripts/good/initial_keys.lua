-- cluster { keys = N } starts formed, with the keys on primaries and replicas.
local c = cluster { primaries = 3, replicas = 1, keys = 1000 }
c:create()
local total = 0
for _, primary in ipairs(c:primaries()) do
  local count = primary:call "DBSIZE"
  total = total + count
  expect(count >= 333 and count <= 334, "%s has %d keys", primary, count)
  expect(c:replicas_of(primary)[1]:call "DBSIZE" == count, "its replica has as many")
end
expect(total == 1000, "the cluster has %d keys", total)
expect(c:owner(slot_of "key:1"):call "GET key:1" == "value:1", "key:1 is at the owner of its slot")

local uneven = cluster { name = "u", formed = true, keys = { u1 = 50, u3 = 7 } }
expect(uneven.u1:call "DBSIZE" == 50 and uneven.u2:call "DBSIZE" == 0 and uneven.u3:call "DBSIZE" == 7, "keys by node")

local function refused(options, part)
  local ok, why = pcall(cluster, options)
  expect(not ok and tostring(why):find(part, 1, true), "refused with \"%s\": %s", part, why)
end
refused({ keys = 10, formed = false }, "remove formed = false")
refused({ keys = -1 }, "cluster: keys")
refused({ name = "x", keys = { x9 = 1 } }, "unknown node")
refused({ name = "y", replicas = 1, keys = { y4 = 1 } }, "y4 cannot have keys")
