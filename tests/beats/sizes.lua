-- Every figure with its defaults, for --set nodes=1, 6, 12 or 60.
title "Every figure"

local count = setting("nodes", 6)
local c = cluster { primaries = math.max(count // 2, 1), replicas = count > 1 and 1 or 0, formed = count > 1, node_timeout = "2s" }
if count == 1 then
  c.n1:call "CLUSTER ADDSLOTSRANGE 0 16383"
  wait "3s"
end
local shop = c:client { name = "shop", rate = 0 }
local slot = slot_of "cart:mia"
local owner = c:owner(slot)
local other = count > 1 and c:owner(16383) or nil

figure { "cluster", c, shop, keys = "cart:mia" }
beat "The shop writes `cart:mia`."
  shop:set("cart:mia", "tea")
  wait "10ms"

figure { "slots", c, keys = "cart:mia" }
beat "`cart:mia` has a slot."

figure { "slots", c }
beat "Each primary has its slots."

figure { "sequence", owner, shop, keys = "cart:mia" }
beat "The shop writes again."
  shop:set("cart:mia", "mug")

local load = c:client { name = "load", rate = 200 }
figure { "queue", c, load }
beat "Requests arrive."
  wait "500ms"

figure { "queue", c, show = "utilisation" }
beat "The nodes are hardly busy."

figure { "gossip", c }
beat "Heartbeats travel."
  wait "1500ms"

figure { "gossip", c, show = "lists" }
beat "Each node has a list."
  owner:call "PING"

figure { "migration", owner, other or node { name = "spare" }, shop, slot = slot }
beat "The slot moves, if there is another primary."
  if other then c:move_slot(slot, other) end

figure { "election", c, load }
beat "A primary crashes."
  wait "1s"
  owner:kill()
  wait "6s"

figure { "cluster", c, show = "voters" }
beat "The voters are counted."

figure { "gossip", c, show = "owners", slot = slot }
beat "Each node believes in an owner."

figure { "gossip", c, show = "reports" }
beat "The voters report the crash."

figure { "chart", c }
beat "Some requests have failed."
