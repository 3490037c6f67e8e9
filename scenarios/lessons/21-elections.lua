-- Lesson 21: any two quorums share a voter, so an election has at most one winner. It may have none.
--
-- Try also:  --set cuts=ab   --seed 2
-- tests/scenarios/claims/21-elections.lua checks the sentences against the run.
title "Elections"
profile "redis-7.0"   -- Valkey has other delays, and its voters don't pause after a vote

local timeout = duration "5s"
local c = cluster { primaries = 5, formed = true, node_timeout = timeout }
for _ = 1, 2 do c:add_node(node { node_timeout = timeout }) end
local n1, n6, n7 = c.n1, c.n6, c.n7
wait_until(function() return c:converged() end, "60s")   -- or n7 would migrate to a primary without replicas
n6:replicate(n1)
n7:replicate(n1)
n1:call "CLUSTER BUMPEPOCH"   -- so that both takeovers below choose the same epoch

local delays, votes, asked = {}, {}, {}   -- by candidate, since the last crash
on("election_delayed", function(event) delays[event.node] = event.delay end)
on("election_started", function(event) asked[event.node] = event.epoch end)
on("vote_counted", function(event) votes[event.node] = event.votes end)

local function is_settled()
  for _, replica in ipairs(c:replicas()) do
    if replica:replication() ~= "connected" then return false end
  end
  return #c:replicas() == 2 and c:converged()
end

local function start_again()
  if not n1:role() then n1:restart() end
  n1:wait_ready "5s"
  n1:call "CONFIG SET cluster-allow-replica-migration no"   -- it stays in its shard while it is a replica
  wait_until(is_settled, "60s")
  n1:failover()
  expect(wait_until(function() return n1:role() == "primary" and is_settled() end, "60s"), "n1 is the primary")
  n1:call "SET cart:mia tea"
  n1:call "CONFIG SET cluster-allow-replica-migration yes"
  wait(timeout * 4)   -- until the replicas may ask again
end

-- n7 misses the last write of n1. Returns when both replicas have scheduled their elections.
local function crash()
  local fault = cut(n1, n7)
  n1:call "SET cart:mia mug"
  wait "100ms"
  n1:power_off()
  fault:heal()
  delays, votes, asked = {}, { [n6] = 0, [n7] = 0 }, {}
  expect(wait_until(function() return delays[n6] and delays[n7] end, "30s"), "n1 is marked FAIL")
end

local function hold_replicas(span)
  n6:freeze()
  n7:freeze()
  wait(span)
  n6:thaw()
  n7:thaw()
end

-- Both replicas are held until their delays are over, so they ask at once. Two voters hear each of them first.
local function stage_tie()
  for i = 2, 5 do
    delay_message { from = n6, to = c[i], kind = "AUTH_REQUEST", by = i <= 3 and "200ms" or "500ms" }
    delay_message { from = n7, to = c[i], kind = "AUTH_REQUEST", by = i <= 3 and "500ms" or "200ms" }
  end
  hold_replicas "2s"
end

local function show_candidates(...) figure { "election", c, subject = n1, show = { "candidates", ... } } end

c:set("cart:mia", "tea")
expect(wait_until(is_settled, "60s"), "both replicas have their copies")

------------------------------------------------------------------------------------------------------------------------
step "Two replicas"
figure { "cluster", n1, n6, n7, keys = "cart:mia", hide = { "slots", "operator", "writes" } }

beat "*n1* crashes, and is marked FAIL. But who follows? Both *n6* and *n7* have Mia's cart, though *n7* has missed the last write."
  crash()

backstage(function()
  delay_message { from = n6, to = n7, kind = "PONG", by = "1s" }
  delay_message { from = n7, to = n6, kind = "PONG", by = "1s" }
  n6:call "CLUSTER FAILOVER TAKEOVER"
  n7:call "CLUSTER FAILOVER TAKEOVER"
end)
local shop = client { name = "shop" }
local to_n6, to_n7 = backstage(function() return shop:connect(n6), shop:connect(n7) end)
figure { "sequence", n6, shop, n7, keys = "cart:mia", hide = "lag" }
beat "Suppose that each simply took over. Then both accept writes, and Mia has two different carts. So only one may be promoted."
  expect(to_n6:call "SET cart:mia cup" == "OK", "n6 accepts a write")
  wait "2ms"
  expect(to_n7:call "SET cart:mia pot" == "OK", "n7 accepts a write")

------------------------------------------------------------------------------------------------------------------------
backstage(function()
  wait "6s"
  start_again()
  crash()
  stage_tie()
end)
step "An election"
figure { "election", c, subject = n1, show = "candidates", hide = "epochs", keys = "cart:mia" }

beat "Instead, each is a **candidate**, and needs three of the five primaries, the **voters**. *n1* counts too, as it may only be cut off."
  wait "150ms"
  local began = now()

beat "We froze both briefly, so that they ask at once. The requests arrive in different orders, so *n6* and *n7* get two votes each."
  wait "180ms"

predict { "*n6* has slightly more data than *n7*. Now its request reaches *n4*. What does *n4* do?", name = "second request",
  choices = { "It stays with n7", "It votes for both", "It switches to n6" }, answer = 1,
  why = { "A vote is final: for all that *n4* knows, *n7* has already won with it.",
          "Then both candidates could collect three votes, and both would win.",
          "Voters compare no data, and *n7* may have counted that vote already." } }
  wait "400ms"
  expect(votes[n6] == 2 and votes[n7] == 2, "the votes are split")

------------------------------------------------------------------------------------------------------------------------
step "Another round"
show_candidates "epochs"

beat("This **split vote** must not last for ever. So elections are numbered, and a vote counts only for that number, the **epoch**: here %d.", asked[n6])
local split = branch { "Both ask at once", harm = "No winner" }

figure { "election", c, subject = n1, show = "rounds" }
beat "For all a voter knows, its candidate has won. So it pauses: this shard gets no further vote for two node timeouts."
  wait(timeout * 2 - "400ms")

beat "The candidates wait twice as long, so that every voter is free again. The split vote adds about 20 seconds to the outage."
  wait(timeout * 2 - "3s")
  delays = {}
  hold_replicas "2.8s"   -- they count from the time at which they were due to ask
  expect(wait_until(function() return delays[n6] and delays[n7] end, "1s"), "both schedule another election")

figure { "election", c, subject = n1, show = { "candidates", "epochs", "delays" }, keys = "cart:mia" }
beat "Ties are rare, as every election starts with a partly random wait. Heartbeats show *n7* that it has less data: it adds a second."
takeaway { "Timing finds a winner.", "Replicas wait for different times, so the best copy usually asks first.", n6, n7 }

local silence   -- keeps the news of the win from all nodes
local on_win = on("election_won", function() silence = silence or isolate(n6) end)
show_candidates "epochs"
predict { ("*n6* raises the epoch to %d, and asks first. How many vote for it?"):format(asked[n6] + 1), name = "next epoch",
  choices = { "Two", "Three", "Four", "Five" }, answer = 3,
  why = { "The two votes for *n7* counted only in the old epoch.",
          "Three are enough, but no voter knows the count.",
          "The pause is over and the epoch is new, so all four running voters vote.",
          "*n1* counts as a voter, but it has crashed and can't reply." } }
  expect(wait_until(function() return c:owner(0) == n6 end, "2s"), "n6 wins")
  report("split vote cost", now() - began)
  wait "10ms"

show_candidates "frames"
beat "Could *n7* have won this epoch too? No: any two quorums share at least one voter, and each votes only once per epoch."
takeaway { "Quorums overlap.", "They share a voter, which votes once per epoch. So two replicas can't both win it.", c.n3, c.n4 }
local decided = branch { "One asks first", result = "One winner" }

show_candidates "epochs"
beat("Suppose no node hears that *n6* has won, so *n7* asks in %d. Only the voters' pause then prevents a second winner.", asked[n6] + 1)
  expect(wait_until(function() return asked[n7] > asked[n6] end, "3s"), "n7 asks in the next epoch")
  wait "10ms"

------------------------------------------------------------------------------------------------------------------------
backstage(function()
  on_win:stop()
  silence:heal()
  wait "3s"
  local fault = isolate(n1)   -- until it has loaded its old claim
  n1:restart()
  n1:wait_ready "5s"
  fault:heal()
end)
step "The old primary returns"
figure { "gossip", c, show = { "owners", "news" } }
beat("*n6* claims the slots with epoch %d. Now *n1* restarts, and claims them too, with the epoch in which it got them.", asked[n6])

beat("*n1* is answered with the claim of *n6*. Epoch %d is higher than its own %d, so it yields, and becomes a replica.", asked[n6], n1:epoch())
  expect(wait_until(function() return n1:primary() == n6 end, "10s"), "n1 steps down")
takeaway { "The higher epoch wins.", "An old primary that returns becomes a replica of its successor.", n6, n1 }

figure { "branches", split, decided }
beat "In **leader election**, quorums give **safety**: no two winners per shard and epoch. **Liveness**, that one wins, rests on timing."

------------------------------------------------------------------------------------------------------------------------
backstage(start_again)
step "Your turn"
show_candidates()

-- Moves are a second apart, which is longer than the replicas wait. So the judge cuts all links at once.
local moves, chosen = {}, {}
for i, ends in ipairs { { n6, c.n2 }, { n7, c.n2 }, { n7, c.n3 }, { n6, c.n4 }, { n7, c.n5 }, { c.n3, c.n4 } } do
  moves[i] = { ("Cut *%s* from *%s*"):format(ends[1], ends[2]), function() chosen[#chosen + 1] = ends end }
end

challenge { "cuts", "*n1* is the primary again, and will crash. *n6* has more data. Cut two links so that no replica wins for 15 seconds.",
  moves = moves, label = "Pick up to 2 links", limit = 2, solution = "ad", hint = "Who asks first? What do its voters do when the other one asks?",
  forecast = { "How many votes will *n7* get?", choices = { "None", "One", "Two", "More" } },
  judge = function()
    backstage(crash)
    local pausing = 0   -- voters that ignore n7 because they have just voted
    on("vote_refused", function(event)
      if event.candidate == n7 and event.reason == "voted about this primary less than 2T ago" then pausing = pausing + 1 end
    end)
    show_candidates()
    beat "*n1* is marked FAIL, and your links fail."
      for _, ends in ipairs(chosen) do cut(ends[1], ends[2]) end
      wait_until(function() return c:owner(0) end, "15s")
      wait "10ms"
    local result = { forecast = math.min(votes[n7], 3) + 1 }
    local winner = c:owner(0)
    if winner then return ("*%s* still reaches a quorum, and wins."):format(winner), false, result end
    if votes[n6] == 2 and (asked[n7] or 0) > asked[n6] and pausing == 2 then
      return "*n6* gets only two votes. Those two voters then ignore *n7*, despite its higher epoch.", true, result
    end
    return ("Neither has a quorum: the votes are %d to %d."):format(votes[n6], votes[n7]), true, result
  end }
