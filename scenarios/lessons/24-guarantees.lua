-- Lesson 24: the nodes that elect a primary need not include any that stored a write.
--
-- Try also:  --set history=bac   --seed 2
-- tests/scenarios/claims/24-guarantees.lua checks the sentences against the run.
title "What is guaranteed"

local timeout, CART = duration "5s", "cart:mia"
local c = cluster { primaries = 3, formed = true, node_timeout = timeout }
c:scale { replicas = 1 }
local n1, n4 = c.n1, c.n4
local mia, zoe = client { name = "Mia" }, client { name = "Zoe" }

local function is_settled()
  for _, replica in ipairs(c:replicas()) do
    if replica:replication() ~= "connected" then return false end
  end
  return #c:replicas() == #c.nodes - 3 and c:converged()
end

-- n1 is the primary, and all copies of the cart hold tea.
local function start_again()
  heal()
  if not n1:role() then n1:restart() end
  wait_until(is_settled, "60s")
  if n1:role() == "replica" then n1:failover() end
  expect(wait_until(function() return n1:role() == "primary" and is_settled() end, "60s"), "n1 is the primary")
  wait(timeout * 4)   -- until the replicas may ask again
  n1:call("SET", CART, "tea")
  wait "1s"
end

-- Returns the reply to WAIT, if Mia waits for replicas.
local function write_mug(primary, replicas)
  local connection = mia:connect(primary)
  connection:call("SET", CART, "mug")
  return replicas and connection:call("WAIT", replicas, 500)
end

local function read(primary) return zoe:connect(primary):call("GET", CART) end

local function await_successor()
  return wait_until(function() return c:owner(0) and c:owner(0) ~= n1 and c.n2:state() == "ok" end, "60s")
end

start_again()

------------------------------------------------------------------------------------------------------------------------
step "One copy"
figure { "sequence", mia, n1, zoe, keys = CART, show = "instants" }

beat "On its own, *n1* is **linearizable**: each request takes effect at one instant (a dot), between its start and its reply."
  read(n1)
  write_mug(n1)
  expect(read(n1) == "mug", "Zoe reads Mia's write")

local distant = mia:connect(n1)
backstage(function()
  start_again()
  distant:call "PING"
  link(n1, mia, { latency = "40ms" })
end)
figure { "sequence", mia, n1, zoe, keys = CART, show = "instants" }
beat "While a slow write is under way, Zoe may get either value. But after its `OK`, or any read of mug, tea must never return."
  wait "20ms"
  spawn(function() distant:call("SET", CART, "mug") end)
  wait "15ms"
  expect(read(n1) == "tea", "Zoe reads before the write arrives")
  wait "45ms"
  expect(read(n1) == "mug", "Zoe reads the write before its OK")
  wait "30ms"

------------------------------------------------------------------------------------------------------------------------
backstage(start_again)
step "A partition"
figure { "cluster", mia, zoe, c, keys = CART, hide = { "slots", "flags", "writes" } }

beat "We replay the write in a partition. *n1* notices nothing yet, and tells Mia `OK`. No copy reaches its replica *n4*, on Zoe's side."
  local cut_at = now()
  isolate { n1, mia }
  write_mug(n1)
  wait "1ms"

figure { "sequence", mia, n1, n4, zoe, keys = CART, since = cut_at, show = { "rows", "promotion" }, hide = "lag" }
beat "The other side elects *n4*, and Zoe reads from it. She gets tea, long after mug was acknowledged: that is not linearizable."
  await_successor()
  wait_until(function() return n1:state() == "fail" end, timeout)
  expect(read(n4) == "tea", "Zoe reads the older value")

local function mia_reads()
  local _, failure = mia:connect(n1):call("GET", CART)
  expect(tostring(failure):find "CLUSTERDOWN", "n1 refuses the read")
end

predict { "Mia is still cut off, and asks *n1* for her cart. What does she get?", name = "cap",
  choices = { "Her mug", "CLUSTERDOWN", "MOVED to n4" }, answer = 2,
  why = { "*n1* has missed its quorum for a node timeout, so it refuses even reads.",
          "Without a quorum, *n1* can't know whether mug is still the latest value.",
          "No message crosses the partition, so *n1* hasn't heard of the election." } }
  wait "1ms"
  mia_reads()

local function show_sides() figure { "sequence", mia, n1, n4, zoe, keys = CART, show = "rows", hide = "lag", clock = false } end
local answering, refusing = backstage(function()
  start_again()
  isolate { n1, mia }
  n4:call "CLUSTER FAILOVER TAKEOVER"   -- so that both requests fit one short axis
  wait "100ms"
  show_sides()
  write_mug(n1)
  expect(read(n4) == "tea", "Zoe reads the older value")
  local first = branch { "Both sides serve", harm = "Not consistent: tea is stale" }
  start_again()
  isolate { n1, mia }
  await_successor()
  wait_until(function() return n1:state() == "fail" end, timeout)
  show_sides()
  expect(not mia:connect(n1):call("SET", CART, "mug") and read(n4) == "tea", "n1 refuses the write")
  return first, branch { "One side refuses", harm = "Not available, but tea is right" }
end)
figure { "branches", answering, refusing }
beat "The **CAP theorem**: in a Partition, no system is both Consistent (linearizable) and Available (every running node serves)."

backstage(start_again)
figure { "sequence", mia, n1, n4, keys = CART, show = { "writes", "promotion", "cap" }, hide = "lag" }
beat "Redis Cluster is neither. First *n1* acknowledges writes that *n4* will never have. Then it misses its quorum, and refuses them."
  isolate { n1, mia }
  local writer = mia:connect(n1)
  for _ = 1, 48 do
    writer:call("SET", CART, "mug")
    wait "250ms"
  end
takeaway { "Neither side of CAP.", "In a partition, it can both lose writes and refuse requests.", n1, mia }

------------------------------------------------------------------------------------------------------------------------
local n7 = backstage(function()
  start_again()
  c:add_node(node { node_timeout = timeout }, { replica_of = n1 })
  start_again()
  cut(n1, c.n7)
  link(n1, n4, { latency = "1ms" })   -- so that the copy arrives after WAIT
  return c.n7
end)
step "Two majorities"
figure { "sequence", mia, n1, n4, n7, keys = CART, hide = "lag", title = "Only the link n1–n7 has failed" }

beat "Can WAIT save the mug? We start again, with a second replica. The write misses *n7*, but `WAIT 1` confirms two of three copies."
  local to_n1 = mia:connect(n1)
  to_n1:call("SET", CART, "mug")
  expect(to_n1:call "WAIT 1 500" == 1, "one replica confirms the write")

beat "If `WAIT` returned 2, either replica could take over safely. But one failed link makes it time out, so we settle for two of three."
  expect(to_n1:call "WAIT 2 500" == 1, "the second replica does not confirm")

figure { "election", c, subject = n1, keys = CART, show = { "candidates", "delays" }, hide = "epochs" }
beat "*n1* crashes. Both replicas can reach the voters. The one with more data asks sooner, so normally *n4* wins, with the mug."
  n1:power_off()
  heal()
  await_successor()

backstage(function()
  expect(read(n4) == "mug", "the confirmed write survives")
  start_again()
  cut(n1, n7)
  expect(write_mug(n1, 1) == 1, "one replica confirms the write")
  n1:power_off()
  n4:freeze()
  heal()
end)
figure { "election", c, subject = n1, keys = CART, show = "candidates" }
predict { "We replay that with *n4* frozen, so *n7* asks first. What do the voters check?", name = "majority",
  choices = { "Its epoch", "Its offset", "Both" }, answer = 1,
  why = { "Voters never compare data. So *n7* wins without the mug.",
          "The offset only decides how long a replica waits before it asks.",
          "Only the replicas compare offsets, to decide which asks first." } }
  await_successor()
  wait "10ms"

figure { "election", c, subject = n1, keys = CART, show = "copies" }
beat "*n1* and *n4* stored the write, but *n2* and *n3* voted. These majorities share no node. *n4* loses its mug once it copies *n7*."
takeaway { "WAIT is not consensus.", "It makes a loss rarer, but the voters know nothing of the write.", n4, c.n2, c.n3 }
local apart = branch { "Redis Cluster", harm = "Goes on, and loses the write" }

------------------------------------------------------------------------------------------------------------------------
step "Consensus"
local function show_raft() figure { "election", c, subject = n1, keys = CART, show = { "copies", "raft" } } end
show_raft()
figure { "branches", apart, branch { "Raft", result = "Waits for n4, and keeps the write" } }
beat "**Raft**, a **consensus** protocol, confirms a write only once a majority has it. The same nodes vote, so the majorities overlap."

show_raft()
beat "With *n1* down, a winner needs the vote of *n4*. Once awake, it rejects any candidate that lacks the mug."
  n4:thaw()

backstage(function()
  wait_until(function() return n4:primary() == n7 and n4:replication() == "connected" end, "60s")
  expect(read(n7) == "tea", "the confirmed write is lost")
  start_again()
  n7:kill()
  link(n1, n4, { latency = "40ms" })
  wait "1s"
end)
figure { "sequence", mia, n1, n4, keys = CART, hide = "lag", title = "Back in Redis, with n1 as primary" }
beat "Raft pays with a round trip for every write, like this `WAIT`. Redis chooses speed: even with *n4* far away, `OK` comes at once."
  expect(write_mug(n1, 1) == 1, "n4 confirms the write")
takeaway { "One order per primary.", "It is linearizable until it crashes or is replaced.", mia, n1 }

figure { "evidence",
  { "After a plain OK, the write survives", text = "while its primary runs, keeps the slot and has memory." },
  { "After WAIT, it also survives a failover", text = "if a replica that confirmed it is elected." },
  { "In Raft, it survives every election,", text = "but no write succeeds without a majority." } }
beat "So each guarantee has a condition. If you must never lose a write, such as a payment, don't keep it only in Redis."

------------------------------------------------------------------------------------------------------------------------
backstage(function()
  heal()
  n1:call("SET", CART, "tea")
  wait "1s"
end)
step "Your turn"
figure { "cluster", mia, zoe, n1, n4, keys = CART, hide = { "slots", "flags" } }

local reads, copies = {}, nil
local function zoe_reads() reads[#reads + 1] = c:owner(0) and read(c:owner(0)) or "nothing" end

challenge { "history", "Only *n1* and *n4* hold the cart, with tea again. Zoe always reads from the primary. Make her read mug, and then tea.",
  moves = { { "Zoe reads", zoe_reads },
            { "Mia writes mug, with WAIT", function() copies = c:owner(0) and write_mug(c:owner(0), 1) end },
            { "Crash *n1*, and wait", function()
              n1:power_off()
              await_successor()
            end },
            { "Crash *n4*", function() n4:power_off() end },
            { "Cut *n1* from *n4*", function() cut(n1, n4) end },
            { "Zoe reads again", zoe_reads } },
  limit = 5, solution = "ebacf", hint = "From which moment can other clients see a write?",
  forecast = { "What will WAIT return?", choices = { "One", "Zero", "It is not sent" } },
  judge = function()
    local result = { forecast = copies and 2 - copies or 3 }
    if #reads < 2 then return "Zoe has to read twice to see the cart go back.", false, result end
    if reads[1] == "mug" and reads[2] == "tea" then
      return "Zoe read mug, and then tea. Others see a write before any replica has it, even with WAIT.", true, result
    end
    local cause = "She never saw the cart go back."
    if reads[2] == "nothing" then cause = "No node was left to take over."
    elseif reads[1] ~= "mug" then cause = "Her first read has to find the write."
    elseif c:owner(0) == n1 then cause = "*n1* is still the primary, and keeps the write."
    elseif copies == 1 then cause = "*n4* had the copy before it took over." end
    return ("Zoe read %s, and then %s. %s"):format(reads[1], reads[2], cause), false, result
  end }
