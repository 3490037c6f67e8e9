-- The election figure in the cases that lesson 9 does not have. tests/viz/test_figure_election.c reads its beats.
title "Elections"

local c = cluster { primaries = setting("primaries", 3), replicas = 1, formed = true, node_timeout = "2s" }
local n1, n2, n3 = c.n1, c.n2, c.n3
local heir, spare = c:replicas_of(n1)[1], c:replicas_of(n3)[1]
local shop = c:client { name = "shop", rate = 20, keys = "{06S}:{1..9}", attempts = 1, timeout = "200ms" }

local function settle()
  backstage(function()
    heal()
    for _, each in ipairs { n1, n2, n3, spare } do
      if each:status() ~= "running" then each:restart() end
    end
    wait "15s"
  end)
  figure { "election", shop, c }
end

settle()
beat "All nodes are healthy."
  wait "1s"

figure { "election", shop, c, observer = n1 }
beat "*n1* and the shop are cut off, and *n1* stops accepting writes."
  isolate { n1, shop }
  wait_until(function() return n1:state() == "fail" end, "10s")
  wait "100ms"

figure { "election", c }
beat "The majority side elects a new primary."
  wait_until(function() return heir:role() == "primary" end, "10s")

settle()
beat "A manual failover promotes *n1* again."
  n1:failover()
  wait "1s"

settle()
beat "A takeover needs no votes."
  heir:failover { takeover = true }
  wait "1s"

settle()
beat "Two primaries crash, so there is no quorum."
  n2:kill()
  n3:kill()
  wait "5s"

settle()
beat "*n3* crashes together with its replica."
  spare:kill()
  n3:kill()
  wait "5s"

settle()
beat "*n2* freezes, and answers again before it is replaced."
  n2:freeze()
  wait_until(function() return heir:sees(n2).pfail or n3:sees(n2).pfail end, "10s")
  n2:thaw()
  wait "1s"
