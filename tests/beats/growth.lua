-- A first script by a teacher: a sixth primary and a rebalance, with no options.
title "A sixth node for the airport"
local c = cluster { primaries = 5, formed = true }
local board = c:client { name = "board", rate = 0 }
local flights = { "flight:LH400", "flight:BA117", "flight:AF006", "flight:KL641" }
for _, flight in ipairs(flights) do board:set(flight, "on time") end

figure { "cluster", c, board, keys = flights }
beat "We start *n6* and add it to the cluster. It has no slots yet."
  c:add_node(node { name = "n6" })
figure { "slots", c }
beat "Now we **rebalance**: every old primary gives some slots to *n6*."
  c:rebalance { use_empty = true }
figure { "slots", c, keys = flights }
beat "`flight:AF006` has moved to *n6*."
figure { "cluster", c, board, keys = flights }
beat "All the flights can still be read."
  for _, flight in ipairs(flights) do expect(board:get(flight) == "on time", flight) end
