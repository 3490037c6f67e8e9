-- The labels of the sequence figure at timings that the lessons do not have.
title "Timings"

local c = cluster { primaries = 3, replicas = 1, formed = true }
local n1, shop = c.n1, client { name = "shop" }
local replica = c:replicas_of(n1)[1]
local writer, reader = shop:connect(n1), shop:connect(replica)
writer:call "SET cart:mia 0"
reader:call "READONLY"

for _, latency in ipairs { "3ms", "40ms", "300ms" } do
  for _, gap in ipairs { "1ms", "25ms", "200ms" } do
    for _, actors in ipairs { { n1, shop }, { shop, n1 } } do
      backstage(function()
        heal()
        link(n1, replica, { latency = latency })
        wait "1s"
      end)
      figure { "sequence", actors[1], actors[2], replica, keys = "cart:mia" }
      beat("The copy takes %s, and the shop reads after %s.", latency, gap)
        writer:call "INCR cart:mia"
        wait(gap)
        reader:call "GET cart:mia"
        writer:call "WAIT 1 0"
    end
  end
end
