-- Lesson 22: copy the slot, stream its changes, pause the writes, and switch the owner.
--
-- Try also:  --set latency=100ms   --set lose=ad
title "Atomic slot migration"
profile "valkey-9.1"

local latency = duration(setting("latency", "40ms")) -- between the source and the target
local SLOT = slot_of "cart:mia"

local c = cluster { primaries = 3, formed = true, link = { latency = "200us", jitter = "100us" } }
local n1, n4 = c.n1, c:add_node(node { name = "n4" })
local function settle() expect(wait_until(function() return c:converged() and n4:state() == "ok" end, "60s"), "all nodes agree") end
settle()

local shop = c:client { name = "shop", rate = 0, timeout = "30s" }
local to_n1, also_to_n1 = shop:connect(n1), shop:connect(n1)
shop:set("cart:mia", "tea")
shop:set("stock:mug", 500)
for _, order in ipairs { "order:16858", "order:69553", "order:78512" } do shop:set(order, "paid") end

local steps -- of the latest migration: the time of each step, by node
on("atomic_migration", function(e) steps[e.node][e.step] = e.time end)
local function reach(side, name) expect(wait_until(function() return steps[side][name] end, "30s"), "%s reaches the step %s", side, name) end
local function migrate() n1:call("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", SLOT, SLOT, "NODE", n4:id()) end
local function show_stream(hidden) figure { "migration", n1, n4, shop, slot = SLOT, keys = "cart:mia", show = "stream", hide = hidden } end

-- Gives the slot back to n1, with tea in the cart.
local function rewind()
  if n4:status() ~= "running" then n4:restart() end
  settle()
  if c:owner(SLOT) == n4 then
    n4:call "CONFIG SET cluster-allow-replica-migration no" -- it stays a primary without slots
    c:move_slot(SLOT, n1)
    settle()
    n4:call "CONFIG SET cluster-allow-replica-migration yes"
  end
  shop:set("cart:mia", "tea")
  wait "1s"
  steps = { [n1] = {}, [n4] = {} }
end

------------------------------------------------------------------------------------------------------------------------
step "Copy"
n4:setslot(SLOT, "importing", n1)
n1:setslot(SLOT, "migrating", n4)
n1:migrate(n4, "cart:mia", "order:16858")
figure { "migration", n1, n4, shop, slot = SLOT }

beat "Moving keys one by one splits a slot. Clients get detours and TRYAGAIN, and only the tool knows the plan."
  to_n1:call "MGET cart:mia order:69553"

backstage(function()
  n1:migrate(n4, "order:69553", "order:78512")
  n4:setslot(SLOT, "node", n4)
  n1:setslot(SLOT, "node", n4)
  rewind()
  link(n1, n4, { latency = latency })
end)
show_stream { "rules", "plan" }

beat "**Atomic migration** copies the slot, then switches its owner. We follow **Valkey**, a fork of Redis. Redis 8.4 has a similar method."
  migrate()
  reach(n4, "connects")

show_stream { "rules", "plan" }
beat "*n1* now has the plan, and needs no tool. It sends *n4* a **snapshot** of the slot's keys, and keeps the originals."
  reach(n4, "follows")

show_stream "plan"
predict { "Mia changes her cart, which is already copied. When does she get OK?", name = "acknowledged",
  choices = { "When n4 has it", "When n1 has it", "After the switch" }, answer = 2,
  why = { "That would slow every write. *n1* is still the owner, and replies at once.",
          "*n1* is still the owner. Copying can take minutes, so it keeps serving.",
          "Copying can take minutes, too long to wait. *n1* is still the owner, and replies at once." } }
  expect(shop:set("cart:mia", "mug") == "OK" and not steps[n1].pauses, "n1 acknowledges the write at once")

------------------------------------------------------------------------------------------------------------------------
step "Stream, pause, switch"

beat "Each write follows in a stream, so a busy slot's copy is always behind. If *n4* took over now, it would answer `tea`, not `mug`."

beat "So *n1* pauses writes, and the stream runs empty. The pause covers the whole node: `stock:mug`, in another slot, waits too."
  reach(n1, "pauses")
  local cart, stock
  spawn(function() stock = to_n1:call "DECR stock:mug" end)
  wait "1ms"
  spawn(function() cart = select(2, also_to_n1:call "SET cart:mia pot") end)
  reach(n4, "pauses")
  expect(not cart and not stock, "both writes wait")
takeaway { "Copy, stream, pause, switch.", "Only a pause lets the copy become exact.", n1, n4 }

figure { "sequence", n1, n4, keys = "cart:mia", since = steps[n4].follows, span = latency * 5, show = "handover", hide = "lag" }
beat "The message `paused` follows the last change, `mug`, in the stream. When it arrives, *n4* knows that it has caught up."
  wait(latency * 0.6)

beat "That news may be old: a pause ends after 10 s. So *n4* asks to take over. *n1* sends a **grant** only if it is still paused."
  reach(n1, "grants")
  while now() < steps[n1].grants + latency * 0.9 do wait(latency / 20) end -- the grant has almost arrived

figure { "migration", n1, n4, shop, slot = SLOT, keys = "cart:mia", show = { "stream", "claim" } }
beat "*n4* claims the slot with the highest epoch. When *n1* hears that claim, it deletes its keys and ends the pause."
  reach(n1, "done")
  wait(latency)
takeaway { "The slot is never split.", "Clients see a short wait, then MOVED.", tostring(SLOT), "cart:mia" }

beat "Mia's write of `pot` now gets MOVED, and the shop repeats it at *n4*. The slot was never split, so there is no ASK."
  expect(shop:set("cart:mia", "pot") == "OK" and shop.asked == 0, "the shop follows MOVED, and never ASK")

local pause = steps[n1].done - steps[n1].pauses
expect(cart:find "^MOVED" and stock == 499, "one write is redirected, and the other executed")
report("pause", pause)
figure { "sequence", n1, n4, slot = SLOT, since = steps[n1].pauses - duration "1ms", span = latency * 5, show = "handover" }

beat "Such a **live migration** pauses only for the handover: one exchange empties the stream, one switches the owner."

------------------------------------------------------------------------------------------------------------------------
step "When the target fails"
backstage(function()
  rewind()
  migrate()
  reach(n1, "copies")
end)
show_stream()

predict { "We start again, and *n4*'s process crashes during the snapshot. What does *n1* do?", name = "crash",
  choices = { "Cancels the move", "Waits for n4", "Leaves the slot open" }, answer = 1,
  why = { "The connection closes, so *n1* knows at once. It still has every key.",
          "*n4* had only copies, so *n1* doesn't need it. It cancels the move, and keeps serving.",
          "No slot was marked, and no key has left. *n1* cancels the move, and keeps serving." } }
  n4:kill()
  reach(n1, "failed")
  expect(shop:get "cart:mia" == "tea", "n1 still serves the cart")

backstage(function()
  rewind()
  migrate()
  reach(n1, "pauses")
end)
figure { "sequence", shop, n1, n4, slot = SLOT, since = steps[n1].pauses - duration "1ms", show = "handover" }

beat "Again, but *n4* freezes: it never asks, and no connection closes. All writes on *n1* wait, so it cancels the move after ten seconds."
  n4:freeze()
  expect(shop:set("cart:mia", "mug") == "OK" and about(now() - steps[n1].pauses) == "10 seconds", "the write waits for ten seconds")

------------------------------------------------------------------------------------------------------------------------
step "Your turn"
backstage(function()
  n4:kill()
  rewind()
  migrate()
  reach(n1, "done")
  wait(latency)
end)
figure { "sequence", n1, n4, slot = SLOT, since = steps[n1].pauses - duration "1ms", show = "handover", title = "After the snapshot, without a fault" }

local moment, fault
local function at(name) return function() moment = name end end
local function freeze(span)
  n4:freeze()
  wait(span)
  n4:thaw()
end
local function freezes(span) return function() fault = function() freeze(span) end end end

challenge { "lose", "Mia writes `mug` just as *n4* fails. Pick a moment and a fault that lose her write.", limit = 2, solution = "ce",
  label = "Pick a moment and a fault",
  moves = { { "When: the snapshot begins", at "copies" }, { "When: n1 sends paused (1)", at "pauses" }, { "When: n1 sends grant (3)", at "grants" },
            { "Fault: n4 freezes for 3 s", freezes "3s" }, { "Fault: n4 freezes for 12 s", freezes "12s" },
            { "Fault: n4 crashes", function() fault = function() n4:kill() end end } },
  forecast = { "Who will own the slot?", choices = { "n1", "n4", "Neither" } },
  hint = "Which node must acknowledge the write, and which must own the slot in the end?",
  judge = function()
    if not (moment and fault) then return "Pick one moment and one fault.", false, { forecast = "n1" } end
    backstage(function()
      rewind()
      migrate()
      reach(n1, moment)
    end)
    figure { "sequence", shop, n1, n4, keys = "cart:mia", show = "lost" }
    spawn(fault)
    local is_acknowledged = shop:set("cart:mia", "mug") == "OK"
    wait_until(function() return n4:status() ~= "frozen" end, "20s")
    wait(latency * 10 + duration "1s")
    local outcome = { forecast = c:owner(SLOT).name }
    if not is_acknowledged then return "The write was not acknowledged, so the shop knows that it may be missing.", false, outcome end
    if backstage(function() return shop:get "cart:mia" end) ~= "mug" then
      return "*n1* gave up and acknowledged `mug`. Then *n4* woke, used its grant, and won with `tea`: its claim came after the pause.", true, outcome
    end
    if c:owner(SLOT) == n4 then return "*n1* had not given up when *n4* took the slot, so the write reached *n4*.", false, outcome end
    local reason = n4:status() == "running" and "*n1* gave up before it sent a grant" or "The crash erased the copy and ended the migration"
    return reason .. ", so *n4* never claimed the slot. *n1* kept it, with the write.", false, outcome
  end }

------------------------------------------------------------------------------------------------------------------------
step "A claim that arrives late"
local function approach_grant()
  rewind()
  migrate()
  reach(n1, "pauses")
  reach(n4, "pauses")
  wait(latency * 0.5)
  return now()
end

local function show_claim(span, since)
  since = since or backstage(approach_grant)
  figure { "sequence", shop, n1, n4, keys = "cart:mia", show = { "grant", "lost" }, since = since, span = span }
  return since
end

show_claim "5s"
beat "*n4* freezes for 3 s, and the grant waits unread. Its claim still arrives within the pause, so the waiting write is redirected to *n4*."
  reach(n1, "grants")
  spawn(freeze, "3s")
  expect(select(2, to_n1:call "SET cart:mia mug"):find "^MOVED", "the write is redirected")
  expect(shop:connect(n4):call "SET cart:mia mug" == "OK", "n4 executes it")
  wait "1s"

local late_start = show_claim "11500ms"
beat "Again, but now *n4* freezes for 12 s. No claim arrives, so after ten seconds *n1* resumes and acknowledges `mug`."
  reach(n1, "grants")
  spawn(freeze, "12s")
  expect(shop:set("cart:mia", "mug") == "OK", "n1 acknowledges the write")
  wait "1s"

show_claim("14500ms", late_start)
beat "*n4* wakes, reads the grant, and claims the slot with `tea`. Its higher epoch wins, so *n1* deletes the acknowledged `mug`."
  wait "3s"
takeaway { "The pause has a limit.", "A claim that arrives after it erases acknowledged writes.", n1, n4 }

local function silence(cause)
  figure { "sequence", n1, n4, slot = SLOT, show = { "grant", "rows" }, since = approach_grant(), clock = false }
  reach(n1, "grants")
  cause()
  wait(latency * 3)
end

local stuck, crashed = backstage(function()
  expect(shop:get "cart:mia" == "tea", "the write is lost")
  local partition
  silence(function() partition = one_way(n4, { n1, c.n2, c.n3 }) end)
  expect(n1:owner(SLOT) == n1 and n4:owner(SLOT) == n4, "the claim is stuck")
  local first = branch { "The claim is stuck", harm = "If n1 resumes, it loses writes" }
  partition:heal()
  silence(function() n4:power_off() end)
  return first, branch { "n4 has lost power", harm = "If n1 waits, it waits for ever" }
end)
figure { "branches", stuck, crashed }
beat "No deadline is safe: a stuck claim and a dead target look alike to *n1*. Valkey chooses to stay available, and risks those writes."

