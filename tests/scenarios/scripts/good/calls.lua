-- One command at a time, sent by a client that follows the cluster: c:set, c:get, c:call.
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s" }
c:create()
wait "10s"

local rests = false
on("workload_rests", function(e) rests = e.node.name == "user" and e.rests end)
expect(c:set("k", "ab\0cd") == "OK" and #c:get "k" == 5 and c:get "k" == "ab\0cd", "five bytes stay five bytes")
expect(c:set("", "") == "OK" and c:get "" == "", "even none")
expect(c:get "nobody" == nil, "nil is nil")
expect(rests, "between two commands its silence is no bad sign")
expect(c:set("n", 41) == "OK" and c:call "INCR n" == 42 and c:call("INCR", "n") == 43, "numbers, and a line of one text")
local _, why = c:call("INCR", "k")
expect(why == "ERR value is not an integer or out of range", "an error is the server's: %s", why)
_, why = c:call("MGET", "a", "b")
expect(why:find "CROSSSLOT", "keys of two slots: %s", why)
expect(c:call "CLUSTER MYID" == c:owner(0):id(), "without a key it goes to the owner of slot 0")
for i = 1, 30 do c:set("key:" .. i, i) end
expect(c.n1:call "DBSIZE" > 0 and c.n2:call "DBSIZE" > 0 and c.n3:call "DBSIZE" > 0, "each to the owner of its slot")

-- A slot on its way: ASK, then TRYAGAIN, then MOVED.
local asked, moved = 0, 0
on("redirected", function(e)
  if e.ask then asked = asked + 1 else moved = moved + 1 end
  expect(e.node == find "user" and e.slot == 0 and e.by == c.n1 and e.to == c.n2, "told in the trace")
end)
c:call("MSET", "{06S}1", "one", "{06S}2", "two")
c.n2:setslot(0, "importing", c.n1)
c.n1:setslot(0, "migrating", c.n2)
c.n1:migrate(c.n2, "{06S}1")
expect(c:get "{06S}1" == "one" and asked == 1 and moved == 0, "ASK is followed")
spawn(function() wait "500ms" c.n1:migrate(c.n2, "{06S}2") end)
local before = now()
local both = c:call("MGET", "{06S}1", "{06S}2")
expect(both[1] == "one" and both[2] == "two" and now() - before > "400ms", "TRYAGAIN is tried again, until both are there")
c.n2:setslot(0, "node", c.n2)
c.n1:setslot(0, "node", c.n2)
wait "100ms"
expect(c:get "{06S}1" == "one" and moved == 1, "MOVED is followed ...")
expect(c:get "{06S}1" == "one" and moved == 1, "... once")

-- A primary dies: the command waits for its replica.
local owner = c:owner(slot_of "k")
wait "2s"
owner:kill()
expect(c:get "k" == "ab\0cd" and c:owner(slot_of "k") ~= owner, "the promoted replica answers")

-- Another cluster has a client of its own; so has one whose user is called "user" already.
local other = cluster { primaries = 3, prefix = "o", formed = true }
expect(other:set("k", "other") == "OK" and c:get "k" ~= "other" and find "user2", "two clusters, two clients")

-- Nobody has this slot.
for _, node in ipairs(other.nodes) do node:call("CLUSTER", "DELSLOTS", 7629) end
_, why = other:get "k"
expect(why == "CLUSTERDOWN the client knows no node for slot 7629" or why == "CLUSTERDOWN Hash slot not served", "%s", why)

-- A client with a workload can do it, too.
local shop = c:client { name = "shop", rate = 10, keys = "order:{1..9}" }
expect(shop:set("mine", 1) == "OK" and shop:get "mine" == "1" and shop:call("DEL", "mine") == 1, "by the library of the shop")
expect(shop:owner(16383) == c:owner(16383), "which knows where the slots are")
wait "1s"
expect(shop.begun >= 9 and shop.begun <= 11, "its work goes on beside that")

-- Nobody is there: the command fails, and says why.
local gone = cluster { primaries = 3, prefix = "g", formed = true }
for _, node in ipairs(gone.nodes) do node:kill() end
before = now()
_, why = gone:get "k"
expect(why == "CLUSTERDOWN the client knows no node for slot 7629" and now() - before < "10s", "%s", why)
