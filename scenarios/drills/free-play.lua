-- The cluster of the course, without scripted faults. `slotscope view free-play` and the start screen open it for free play.
-- The settings are those of its setup. `--set` takes other values too, and `--profile` chooses the server.
title "Free play"

local primaries = setting("primaries", 3)
local replicas = setting("replicas", 1)
local zones = setting("zones", 1)
local timeout = setting("node_timeout", "5s")
local start = setting("start", "cluster") -- or "empty", for nodes that know no other node
assert(start == "cluster" or start == "empty", 'the setting "start" is "cluster" or "empty"')

-- In a small cluster, replicas join in order, so that n4 replicates n1. Any other cluster is formed at once.
local joins = start == "cluster" and primaries <= 5 and zones == 1
local c = cluster { primaries = primaries, replicas = joins and 0 or replicas, zones = zones > 1 and zones or nil,
                    node_timeout = timeout, repl_diskless_sync_delay = 0, formed = start == "cluster" }
if start == "empty" then return end
if joins and replicas > 0 then c:scale { replicas = replicas } end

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
