-- Operators that scale, replace and drain are killed again and again, each a little later than the one before. The next one goes on, and in the
-- end everything is as if nobody had died.
local c = cluster { primaries = 3, replicas = 1, zones = 3, node_timeout = "2s", formed = true, save = "", repl_diskless_sync_delay = 0 }
local shop = c:client { name = "shop", rate = 20, keys = "order:{1..1000000}", in_order = true }
wait "3s"

-- Lives for 1, 2, 3, ... commands, and for more when it moves slots.
local function die_often(what, work)
  local deaths, done, why = 0, nil, nil
  while not done do
    local lives = deaths < 120 and deaths + 1 or deaths * 40
    done, why = work(lives)
    if not done and why ~= "the operator was killed" then
      expect(false, "%s, death %d: %s", what, deaths, why)
      return nil
    end
    deaths = deaths + 1
  end
  expect(deaths > 20, "%s: %d deaths", what, deaths - 1)
  return done
end

local function is_sound(what, nodes)
  wait "2s"
  local sound, problems = c:check()
  expect(sound and #c == nodes, "%s: %s, %d nodes", what, sound and "sound" or problems[1], #c)
  expect(wait_until(function() return c:converged() end, "30s"), "%s: all agree: %s", what, c:disagreement() or "yes")
end

local old, copy = c.n1, c.n4
local new = die_often("replace a primary", function(lives) return c:replace(old, { dies_after = lives }) end)
is_sound("replaced", 6)
expect(new.name == "n7" and new:slots() == 5461, "the new node has the role of n1")
new = die_often("replace a replica", function(lives) return c:replace(copy, { dies_after = lives }) end)
is_sound("replaced", 6)
expect(new.name == "n8" and new:role() == "replica", "the new node copies the primary of n4")

die_often("grow", function(lives) return c:scale { primaries = 4, replicas = 1, dies_after = lives } end)
is_sound("grown", 8)
for _, each in ipairs(c:primaries()) do expect(each:slots() == 4096 and #c:replicas_of(each) == 1, "%s has a quarter, and a replica", each) end
die_often("shrink", function(lives) return c:scale { primaries = 3, replicas = 1, dies_after = lives } end)
is_sound("shrunk", 6)
expect(#c:primaries() == 3 and #c:replicas() == 3, "three shards again")

local node = c:primaries()[1]
die_often("drain", function(lives) return c:drain(node, { dies_after = lives }) end)
is_sound("drained", 6)
expect(node:slots() == 0 and node:role() == "primary" and node:call "DBSIZE" == 0, "%s is an empty member", node)

wait "70s"
expect(c:converged() and c.nodes[1]:info().cluster_known_nodes == 6, "nobody comes back: %d nodes are known", c.nodes[1]:info().cluster_known_nodes)
shop:stop()
wait "3s"
local book = shop:ledger()
-- Between the last two commands of a move two nodes send clients to each other. If the operator dies there, some give up.
expect(book.lost == 0 and shop.failed < 20, "%d of %d acknowledged writes are lost, %d failed", book.lost, book.acked, shop.failed)
