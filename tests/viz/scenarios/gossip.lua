-- The gossip figure with each kind of fact. tests/viz/test_figure_gossip.c reads its beats.
title "Gossip"

local c = cluster { primaries = setting("primaries", 3), replicas = 1, formed = true, node_timeout = "5s" }
local n1, n2 = c.n1, c.n2
wait "2s"
local new = node { name = setting("name", "n" .. #c + 1), node_timeout = "5s" }

local function count(holds)
  local sum = 0
  for _, each in ipairs(c:running()) do sum = sum + (each ~= new and holds(each) and 1 or 0) end
  return sum
end
local function knows(each) return each:sees(new) end

figure { "gossip" }
beat "Heartbeats pass between all nodes."
  wait "1s"

beat "A new node meets *n1*. Every heartbeat names a few other nodes, so the news spreads."
  n1:meet(new)
  wait_until(function() return count(knows) >= 3 end, "30s")

beat "Soon every node knows it."
  wait_until(function() return count(function(each) return not knows(each) end) == 0 end, "30s")

backstage(function()
  wait "5s"
  n2:call("CLUSTER", "SETSLOT", 0, "NODE", n2:id())
  n2:call "CLUSTER BUMPEPOCH"
end)
figure { "gossip", subject = n2, fact = "slots", show = "epochs" }
beat "*n2* has taken slot 0. Only its own heartbeats announce that."
  wait_until(function() return count(function(each) return each:owner(0) == n2 end) >= 3 end, "30s")

backstage(function()
  wait "5s"
  n1:kill()
  wait_until(function() return n2:sees(n1).pfail or n2:sees(n1).fail end, "30s")
end)
figure { "gossip" }
beat "*n1* has crashed, and the suspicion spreads."
  wait_until(function() return n2:sees(n1).fail end, "30s")
