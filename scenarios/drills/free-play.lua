-- The cluster of the course, without scripted faults. `slotscope view free-play` and the start screen open it for free play.
-- The settings are those of its setup. `--set` takes other values too, and `--profile` chooses the server.
-- viz/app/free_play.c writes the same cluster as a scenario without settings, and copies the paragraph of the client.
title "Free play"
profile(setting("profile", "redis-8.12"))

local primaries = setting("primaries", 3)
local replicas = setting("replicas", 1)
local zones = setting("zones", 1)
local timeout = setting("node_timeout", "5s")
local keys = setting("keys", 20000) -- so that most slots have one
local start = setting("start", "cluster") -- or "empty", for nodes that know no other node
local atomic -- the tool's own method, unless `--set atomic=false` or `true` is given
if setting("atomic", "") ~= "" then atomic = ({ ["true"] = true, ["false"] = false })[setting("atomic", "")] end
assert(atomic ~= nil or setting("atomic", "") == "", 'the setting "atomic" is true or false')
assert(start == "cluster" or start == "empty", 'the setting "start" is "cluster" or "empty"')

-- In a small cluster, replicas join in order, so that n4 replicates n1. Any other cluster is formed at once.
local joins = start == "cluster" and (primaries == 1 or primaries <= 5 and zones == 1)
local c = cluster { primaries = primaries, replicas = joins and 0 or replicas, zones = zones > 1 and zones or nil,
                    node_timeout = timeout, repl_diskless_sync_delay = 0, formed = start == "cluster" and primaries > 1,
                    atomic = atomic, keys = start == "cluster" and primaries > 1 and keys > 0 and keys or nil }
if start == "empty" then return end
if primaries == 1 then c.n1:admin "CLUSTER ADDSLOTSRANGE 0 16383"; wait "3s" end -- redis-cli creates no cluster of one shard
if joins and replicas > 0 then c:scale { replicas = replicas } end

-- The client and its keys.
local shop = c:client { name = "shop", rate = 20, keys = "order:{1..100}", mix = { get = 1, set = 1 } }
shop:set("cart:mia", "tea"); shop:set("stock:mug", 500); shop:set("user:zoe", "Zoe")
shop:set("cart:zoe", "mug"); shop:set("stock:tea", 80); shop:set("user:mia", "Mia")
figure { "cluster", keys = { "cart:mia", "stock:mug", "user:zoe", "cart:zoe", "stock:tea", "user:mia" } }

wait "2s"
expect(wait_until(function() return c:converged() end, "60s"), "all nodes agree")
