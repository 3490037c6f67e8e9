-- Incident: after a migration and a failover, a defect of Redis 7.0 makes one primary drop a slot and refuse all requests.
--
-- Try also:  --set T=15s   --set repair=dc
title "One primary refuses everything"
profile "redis-7.0" -- the newer versions do not have the defect

local timeout = duration(setting("T", "5s"))   -- the node timeout
local c = cluster { primaries = 3, node_timeout = timeout, appendonly = true, formed = true, link = { latency = "200us", jitter = "100us" } }
c:scale { replicas = 1, together = false }
local n1, n2, n3, n5 = c.n1, c.n2, c.n3, c.n5
local SLOT = slot_of "cart:mia"
local shop = c:client { name = "shop", attempts = 1 }
shop:stop()

---@param what string
---@param condition fun(): boolean
local function await(what, condition) expect(wait_until(condition, timeout * 4 + "30s"), what) end

---@param replica Node
local function await_sync(replica)
  await("the replica is in sync", function() return replica:status() == "running" and replica:replication() == "connected" end)
  wait(timeout)
end

local delayed_at
on("msg_fault", function() delayed_at = now() end)

-- The delayed PONG answers a PING, so it uses the connection that n5 has opened. n2 announces its new slot on its own connection.
local function migrate_during_delay()
  delayed_at = nil
  delay_message { from = n2, to = n5, kind = "PONG", by = "100ms" }
  await("a heartbeat is delayed", function() return delayed_at ~= nil end)
  c:move_slot(SLOT, n2)
  wait "100ms"
end

local function crash_n2()
  n2:kill()
  await("n5 takes over", function() return n1:owner(SLOT) == n5 and n3:owner(SLOT) == n5 and c:states() == 5 end)
end

local function restart_n2()
  n2:restart()
  await("n5 gives up the slot", function() return n5:owner(SLOT) == n2 end)
end

local function restart_n5()
  n5:restart()
  await("n5 serves", function() return n5:status() == "running" and n5:state() == "ok" end)
end

c:set("cart:mia", "tea")
c:set("cart:zoe", "mug")
c:set("user:mia", "Mia")
wait(timeout)
migrate_during_delay()
wait "1min"
crash_n2()
wait "10s"
restart_n2()
await_sync(n2)

------------------------------------------------------------------------------------------------------------------------
step "The evidence"
local mia, zoe, user = figure { "evidence", { shop, "GET cart:mia" }, { shop, "GET cart:zoe" }, { shop, "GET user:mia" } }
beat "A primary crashed, and the failover went well. But since the crashed node returned, a third of all requests get `CLUSTERDOWN`."
  expect(mia:find "CLUSTERDOWN" and zoe:find "CLUSTERDOWN" and user:find "Mia", "only the requests to n5 fail")

local FIELDS = { "cluster_state", "slots_assigned" }
local own = figure { "evidence", { n5, "CLUSTER INFO", only = FIELDS }, { n1, "CLUSTER INFO", only = FIELDS } }
beat "All errors come from the new primary, *n5*. It counts `16383` slots, and one gap stops a node. All others, like *n1*, count `16384`."
  expect(own:find "assigned:16383" and c:states() == 5, "only n5 lacks a slot")

figure { "evidence", { n5, "CLUSTER NODES", only = n5 }, { n1, "CLUSTER NODES", only = n5 } }
beat("*n1* lists slot `%d` for *n5*, but *n5* itself doesn't. We moved that slot to this shard some time before the crash.", SLOT)
  expect(n1:owner(SLOT) == n5 and not n5:owner(SLOT), "the lists differ")

predict { "Five nodes list the slot for *n5*. When does *n5* take it back?", name = "outlook",
  choices = { "At the next heartbeat", "After the node timeout", "Never" }, answer = 3,
  why = { "A heartbeat claims slots for its sender. It can't assign any to its receiver.",
          "That timeout detects silent nodes, and *n5* answers every PING.",
          "Nodes correct an outdated claim, but not a missing one. And no node claims this slot." } }
  wait(timeout * 3)
  expect(not n5:owner(SLOT), "the gap stays")

------------------------------------------------------------------------------------------------------------------------
backstage(function()
  restart_n5()
  n2:restart()
  await_sync(n2)
  n2:call "CLUSTER FAILOVER"
  await("n2 is the primary again", function() return n5:role() == "replica" and c:converged() end)
  await_sync(n5)
  c:move_slot(SLOT, n1)
  wait(timeout)
end)
step "How the slot was lost"

figure { "gossip", n2, n5, show = "connections" }
beat "Let's repeat it, with *n2* as the primary of *n5*. Two nodes have two connections, and heartbeats travel on both."
  wait(timeout * 2)

figure { "cluster", n1, n2, n5, keys = { "cart:mia", "cart:zoe" }, hide = { "slots", "operator", "epochs" } }
beat("We move slot %d, with `cart:mia`, from *n1* to *n2*. From now on, the heartbeats of *n2* claim it.", SLOT)
  migrate_during_delay()

figure { "sequence", n2, n5, slot = SLOT, show = "claims", since = delayed_at - "1us", clock = false }
beat "But an older heartbeat, without the slot, is delayed on the other connection. It arrives last, as if *n2* had given the slot away."
takeaway { "Old news can arrive last.", "TCP keeps the order only within one connection.", n2, n5 }

local function show_owners() figure { "gossip", n2, n5, n1, show = { "owners", "unclaimed" }, slot = SLOT } end
show_owners()
beat "So *n5* expects to hear from a new owner. It marks the slot as **unclaimed**: another node may take it, with any epoch."

backstage(function() wait(timeout + "1min") end)
expect(c:converged(), "all nodes agree")
show_owners()
beat "*n5* skips later heartbeats, as they match its list. Here is the defect: the mark even stays when *n5* replaces a crashed *n2*."
  local old_epoch = n2:epoch()
  crash_n2()

backstage(function() wait "10s" end)
show_owners()
predict { ("*n2* restarts, and claims all its old slots with epoch %d. Which does *n5* give up?"):format(old_epoch), name = "claim",
  choices = { "None of them", "One of them", "All of them" }, answer = 2,
  why = { "That would be right, as *n5* has the higher epoch. But for a marked slot, it accepts any claim.",
          "Its higher epoch protects all the slots except the marked one.",
          "*n5* has the higher epoch. That protects all the slots except the marked one." } }
  restart_n2()

beat "But *n2* becomes a replica, and replicas own no slots. Now *n5* knows no owner, while the others still list *n5*."
  await("n5 knows no owner", function() return not n5:owner(SLOT) end)
takeaway { "Ask every node.", "Each has its own slot map, and its own cluster state.", n1, n5 }

------------------------------------------------------------------------------------------------------------------------
backstage(function() await_sync(n2) end)
step "The diagnosis"
backstage(function() wait "1s" end)
local cause = c:explain { repairs = false }.causes[1]
expect(cause.id == "uncovered-slots" and cause.defect == "lost-slot", "the diagnosis is the defect lost-slot")

show_owners()
beat "*n5* no longer claims the slot, so now *n1* and *n2* mark it too. Marks are kept only in memory."

local COUNT = "CLUSTER COUNTKEYSINSLOT " .. SLOT
figure { "cluster", n5, n2, keys = { "cart:mia", "cart:zoe" }, hide = { "slots", "epochs", "operator" } }
beat "With the slot, *n5* dropped Mia's cart from memory, before its full copy to *n2*. But its append-only file has no DEL."
  expect(n5:call(COUNT) == 0 and n2:call(COUNT) == 0, "no node has the cart in memory")

local function judge()
  wait(timeout + "10s")
  local serves, owner = c:states() == 6, c:owner(SLOT)
  local has_cart = serves and c:get "cart:mia" == "tea"
  if has_cart then
    owner:kill()
    wait(timeout * 3 + "10s")
    owner:restart()
    wait "10s"
  end
  figure { "evidence", { shop, "GET cart:mia" }, { shop, "GET cart:zoe" } }
  if not serves then return "The gap is still there. The other nodes list an owner, so none of them claims the slot." end
  if not has_cart then return "The errors end, but the slot is empty. Its owner has not loaded a copy that still has the cart." end
  if c:states() < 6 then return "The cart was back, until the next failover. The replica had marked the slot while nobody claimed it." end
  return "The append-only file of *n5* still had the cart, and the node that took over in our test had no mark.", true
end

challenge { "repair", "A starting primary claims the free slots of its keys. Get Mia's cart back, so that it survives a failover.",
  limit = 2, solution = "dc", hint = "Which copy has never seen the deletion? And which marked node can take over?", judge = judge,
  moves = { { "On *n5*, `ADDSLOTS`", function() n5:call("CLUSTER", "ADDSLOTS", SLOT) end },
            { "Run `--cluster fix`", function() c:fix() end },
            { "Restart *n2*", function() n2:restart() end },
            { "Restart *n5*", restart_n5 },
            { "Fail over to *n2*", function() n2:call "CLUSTER FAILOVER" end } } }

------------------------------------------------------------------------------------------------------------------------
backstage(function()
  restart_n5()
  await_sync(n2)
end)
step "The repair"
figure { "cluster", n5, n2, keys = { "cart:mia", "cart:zoe" }, disk = n5 }
beat "We restart *n5*, quickly enough that *n2* doesn't take over. It loads the cart from its file, and *n2* copies it."

local _, cart = figure { "evidence", { n5, log = true, only = "unassigned slot", last = 1 }, { shop, "GET cart:mia" } }
beat "*n5* finds a key in an `unassigned` slot, and claims that slot. The gap closes, and the errors end."
  expect(cart:find "tea" and c:converged() and c:states() == 6, "the slot and the cart are back")
takeaway { "A slot is not its keys.", "After you close a gap, check that the data is there too.", n5 }

show_owners()
beat "*n2* may be promoted one day, so we restart it too, which clears its mark. The lasting repair is an upgrade to Redis 7.2.4 or later."
  n2:restart()
  await_sync(n2)
