-- The cluster of the course, without scripted faults. `slotscope view free-play` and the start screen open it for free play.
title "Free play"

local c = cluster { primaries = 3, node_timeout = "5s", repl_diskless_sync_delay = 0, formed = true }
c:scale { replicas = 1 }

local data = { { "cart:mia", "tea" }, { "stock:mug", 500 }, { "user:zoe", "Zoe" }, { "cart:zoe", "mug" }, { "stock:tea", 80 }, { "user:mia", "Mia" } }
local shop = c:client { name = "shop", rate = 20, keys = "order:{1..100}", mix = { get = 1, set = 1 } }
local keys = {}
for i, entry in ipairs(data) do
  keys[i] = entry[1]
  shop:set(entry[1], entry[2])
end
figure { "cluster", keys = keys }
wait "2s"
expect(c:converged(), "all nodes agree")
