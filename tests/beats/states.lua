-- The states of the bands that the plain scenarios lack, for --set primaries, replicas and zones. Each lasts 4 s.
title "Unusual states"

local zones = setting("zones", 0) > 0 and { "europe-west4-a", "europe-west4-b", "europe-west4-c" } or nil
local c = cluster { primaries = setting("primaries", 3), replicas = setting("replicas", 1), zones = zones,
                    node_timeout = "2s", formed = true }
local shop = c:client { name = "shop", rate = 20 }
local batch = c:client { name = "nightly_batch", rate = 20 }

local function hold()
  wait "1s"
  say "This is the state after a second."
  wait "2s"
  heal()
  wait "1s"
end

wait "1s"
cut(c.n2, c.n3)
one_way(c.n1, c.n4)
hold()

link(c.n1, nil, { latency = "20ms" })
firewall(c.n2, { port = "client", from = batch })
if zones then cut(zones[1], zones[3]) end
hold()

isolate(shop)
c.n1:slow(10)
c.n2:call "CONFIG SET maxmemory 1"
c.n4:freeze()
hold()
c.n1:slow(1)
c.n2:call "CONFIG SET maxmemory 0"
c.n4:thaw()

for i = 1, 4 do isolate(c[i]) end
hold()

node { name = "spare" }:meet(c.n1)
node { name = "cache", conf = "cluster-enabled no" }
c.n3:kill()
hold()

local other = cluster { name = "m", primaries = 3, replicas = 1, formed = true }
other:client { name = "mail", rate = 20 }
for i = 1, 6 do other[i]:call "CLUSTER DELSLOTSRANGE 0 2999" end
isolate(other[2])
hold()
