-- Slots move while clients read and write, and something goes wrong in the middle. Afterwards fix mends what is left, every key is there
-- once, and each acknowledged write that is lost has its reason (protocol.md §9.8, §10.5).
local slots, trouble = setting("slots", 4096), setting("trouble", "none")
local c = cluster { primaries = 4, replicas = 1, node_timeout = "5s", formed = true }
local shop = c:client { name = "shop", rate = 300, keys = "order:{1..2000}", mix = { set = 1, get = 1 } }
wait "3s"

local target, source = c.n1, c.n3 -- the third source of four: in the middle of the run
local operation = c:reshard { slots = slots, to = target, background = true }
wait_until(function() return target:slots() > 4096 + slots // 2 end, "5min")

local function restart_later(node)
  spawn(function() wait "20s" node:restart() end)
end
if trouble == "latency" then
  local others = {}
  for _, each in ipairs(c.nodes) do
    if each ~= target then others[#others + 1] = each end
  end
  local slow = link(target, others, { latency = "150ms", jitter = "50ms" })
  wait "5s"
  slow:heal()
elseif trouble == "frozen source" or trouble == "frozen target" then
  local node = trouble == "frozen source" and source or target
  node:freeze()
  wait(duration "1s" * (seed % 12 + 1)) -- some longer than the node timeout
  node:thaw()
elseif trouble == "source dies" or trouble == "target dies" then
  local node = trouble == "source dies" and source or target
  node:kill()
  restart_later(node)
elseif trouble == "source fails over" or trouble == "target fails over" then
  c:replicas_of(trouble == "source fails over" and source or target)[1]:failover()
end

local done, wrong = operation:wait()
report("the operator", done and "is done" or wrong)
wait "40s"
shop:stop()
wait "10s"
wait_until(function() return c:converged() end, "1min") -- a slot whose owner was lost stays in dispute until it is fixed

-- What fix leaves to a person: the mark of a former owner, and a key of which the owner has a newer value than the node that gives it away.
local function mend_by_hand(text)
  for _, each in ipairs(c:running()) do
    for slot in each:call "CLUSTER NODES":gmatch "%[(%d+)%->%-" do
      if c:owner(math.tointeger(slot)) ~= each then each:setslot(math.tointeger(slot), "stable") end
    end
  end
  local address = text:match "Source node: (%S+)"
  for _, each in ipairs(c.nodes) do
    if each.ip .. ":" .. each.port == address then
      local conn = each:connect()
      for key in text:gmatch "    %- (%S+)" do
        conn:call "ASKING"
        conn:call("DEL", key)
      end
    end
  end
end

local sound = c:check()
for _ = 1, 5 do
  if not sound then
    local fixed, why, text = c:fix()
    if not fixed then
      report("fix", why:match "[^\n]*")
      mend_by_hand(text)
    end
    wait "10s"
    sound = c:check()
  end
end
expect(sound and wait_until(function() return c:converged() end, "1min"), "check finds nothing, and all agree: %s", c:disagreement() or "yes")

local keys, found = 0, 0
for _, each in ipairs(c:primaries()) do keys = keys + each:call "DBSIZE" end
for i = 1, 2000 do
  if c:get("order:" .. i) then found = found + 1 end
end
expect(keys == found, "every key is there once: %d of %d", found, keys)
local book = shop:ledger()
expect(book.unexplained == 0, "%d of %d writes are lost, %d without a reason", book.lost, book.acked, book.unexplained)
if trouble == "none" or trouble == "latency" then
  expect(done and done.slots == slots and book.lost == 0, "all slots have moved, and nothing is lost")
end
if trouble == "none" then
  expect(shop.failed == 0 and shop.errors == 0, "no client has seen an error: %d failed, %d errors", shop.failed, shop.errors)
end
