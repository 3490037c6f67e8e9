-- Lesson 23: a timeout does not say whether a request was executed, so a retry must be safe to repeat.
--
-- Try also:  --set design=cde
title "Timeouts and retries"

local c = cluster { primaries = 3, formed = true }
local n1 = c.n1
local shop = c:client { name = "shop", rate = 0, timeout = "1s", attempts = 1 } -- the lesson retries, so that each attempt is drawn
local SELL = "if redis.call('SET', KEYS[2], 1, 'NX', 'EX', 20) then\n  redis.call('DECR', KEYS[1])\nend\nreturn 'OK'"

local function stock() return tonumber((n1:call "GET mugs")) end

local function restock()
  backstage(function()
    heal()
    wait "5s"
    for i, each in ipairs(c.nodes) do
      each:call "FLUSHALL"
      shop:get("sale:" .. i) -- one key of each node, so that all connections are open
    end
    shop:set("mugs", 500)
    wait "5s"
  end)
end

local function show_time(since, unknown) figure { "sequence", shop, n1, keys = "mugs", since = since, unknown = unknown, show = "rows", clock = false } end

-- Sends a command whose reply does not arrive in time.
local function lose_reply(...)
  local fault = one_way(c.nodes, shop)
  shop:call(...)
  fault:heal()
end

restock()
step "No reply"
show_time()
beat "The key `mugs` holds the stock. To sell one, the shop sends `DECR`, which subtracts 1."
  shop:call "DECR mugs"

restock()
show_time()
one_way(n1, shop)
shop:call "DECR mugs"
local executed = branch { "The reply is stuck", note = "stock " .. stock() }
restock()
local began = now()
show_time(began)
beat "Again from 500, but now the link fails. The shop can't wait for ever: it gives up after its **request timeout**, one second."
  one_way(shop, n1)
  shop:call "DECR mugs"

figure { "branches", branch { "The request is stuck", note = "stock " .. stock() }, executed }
beat "Was the mug sold? The shop can't know. A stuck request and a stuck reply look the same to it."

show_time(began, n1)
predict { "The shop gave up; its connection is intact. The link returns. What does *n1* do?", name = "late",
  choices = { "Never gets it", "Rejects it", "Runs it once", "Runs it twice" }, answer = 3,
  why = { "The shop has stopped waiting, but its machine still holds the request, and resends it.",
          "A request carries no deadline. The timeout exists only in the shop.",
          "A timeout cancels nothing. Unless the connection is aborted, TCP resends it.",
          "TCP may resend a request many times, but delivers it only once." } }
  heal()
  while stock() == 500 and now() < began + "10s" do wait "100ms" end
  expect(stock() == 499, "the stuck request is executed")
takeaway { "A timeout means: unknown.", "The request may have been executed, or may still be.", shop, "DECR", n1 }

restock()
step "Retries"
show_time()
beat "We start again, and freeze *n1*. No reply comes, and for all the shop knows, its request is lost. So it will **retry**."
  n1:freeze()
  shop:call "DECR mugs"

predict { "Two attempts time out. *n1* resumes, and answers the third. The stock?", name = "retries",
  choices = { "496", "497", "498", "499" }, answer = 2,
  why = { "The shop sent three requests in all, and TCP delivers each only once.",
          "All three requests were waiting at *n1*. One mug was sold, and three are counted.",
          "A freeze discards nothing: even the oldest request was still waiting at *n1*.",
          "*n1* can't recognise a repeat. Three customers would have sent the same three requests." } }
  spawn(function()
    wait "1500ms"
    n1:thaw()
  end)
  for _ = 1, 2 do shop:call "DECR mugs" end
takeaway { "A retry can count twice.", "The node can't distinguish it from a new request.", "DECR", "mugs" }

local function show_attempts() figure { "sequence", shop, n1, keys = "mugs", clock = false } end
local sent_once = backstage(function()
  restock()
  show_attempts()
  one_way(shop, n1)
  shop:call "DECR mugs"
  local first = branch { "Never retry", harm = "A sale may not count" }
  restock()
  show_attempts()
  lose_reply "DECR mugs"
  shop:call "DECR mugs"
  return first
end)
figure { "branches", sent_once, branch { "Retry until a reply comes", harm = "A sale may count twice" } }
beat "Without retries, a request is executed **at most once**. Retried until a reply comes, **at least once**. The shop needs both."

restock()
show_time()
beat "Back to 500. What if the shop computes the new stock itself? `SET` is **idempotent**: twice has the same effect as once."
  lose_reply "SET mugs 499"
  shop:call "SET mugs 499"

restock()
local zoe = client { name = "Zoe" }
figure { "sequence", shop, n1, zoe, keys = "mugs", clock = false }
beat "But if *Zoe* buys a mug between the two attempts, the retry erases her sale. Two mugs are gone, and the stock says 499."
  spawn(function()
    wait "600ms"
    zoe:connect(n1):call "DECR mugs"
  end)
  lose_reply "SET mugs 499"
  shop:call "SET mugs 499"
  expect(stock() == 499, "Zoe's sale is erased")

restock()
step "Receipts"
figure { "sequence", shop, n1, keys = "{mugs}:17", clock = false }
beat "To recognise a repeat, the shop numbers each sale: an **idempotency key**. `NX` stores this **receipt**, 17, only if it is new."
  expect(shop:call "SET {mugs}:17 1 NX" and not shop:call "SET {mugs}:17 1 NX", "only the first attempt creates the receipt")

restock()
local function show_receipt() figure { "sequence", shop, n1, keys = { "mugs", "{mugs}:17" }, show = "pair", clock = false } end
show_receipt()
beat "So the shop's rule is: store the receipt, and send `DECR` only if the reply, `OK`, says that it was new."
  expect(shop:call "SET {mugs}:17 1 NX" and shop:call "DECR mugs" == 499, "the sale counts")

restock()
show_receipt()
beat "Again, but that reply is lost. The retry finds the receipt, so the shop skips `DECR`. The sale is never counted."
  lose_reply "SET {mugs}:17 1 NX"
  expect(not shop:call "SET {mugs}:17 1 NX" and stock() == 500, "the receipt exists without its sale")

figure { "evidence", { n1, "-- KEYS[1] = mugs, KEYS[2] = {mugs}:17", text = SELL } }
beat "MULTI has no `if`, so a **script** does both, with nothing in between. The tag `{mugs}` puts both keys into one slot."

restock()
show_receipt()
beat "From 500 again, with a lost reply. The retry finds receipt 17 and changes nothing, so *n1* counts the sale **exactly once**."
  lose_reply("EVAL", SELL, 2, "mugs", "{mugs}:17")
  shop:call("EVAL", SELL, 2, "mugs", "{mugs}:17")
  expect(stock() == 499, "the sale counts once")
takeaway { "Retry, and recognise repeats.", "While its receipt lasts, no sale counts twice. A failover can still lose the sale.", "EVAL", n1 }

show_receipt()
beat "Receipts take memory, so `EX 20` deletes ours after 20 s. A later retry counts again: keep them longer than any retry takes."
  wait "21s"
  shop:call("EVAL", SELL, 2, "mugs", "{mugs}:17")
  expect(stock() == 498, "the sale counts again")

restock()
step "Your turn"
figure { "cluster", shop, c, keys = "mugs", hide = { "epochs", "flags", "roles" } }
beat "Now design the receipts yourself. `mugs` is back at 500 on *n1*, one of three primaries."

-- One attempt at a sale. `send` returns whether the reply came, and that reply.
local METHODS = {
  e = function(send, receipt)
    local answered, is_new = send("SET", receipt, 1, "NX")
    return answered and (not is_new or send "DECR mugs")
  end,
  f = function(send, receipt) return send("EVAL", SELL, 2, "mugs", receipt) end,
  g = function(send, receipt)
    local answered, exists = send("GET", receipt)
    return answered and (exists or send "DECR mugs" and send("SET", receipt, 1))
  end }

-- Mia buys twice, and the reply to request number `lost` does not arrive. Returns the last error.
local function sell_two(scope, tag, method, lost)
  local sent, problem = 0, nil
  local function send(...)
    sent = sent + 1
    if sent == lost then return false, lose_reply(...) end
    local reply, err = shop:call(...)
    problem = err or problem
    return true, reply
  end
  for sale = 1, 2 do
    for attempt = 1, 2 do
      if METHODS[method](send, tag .. ({ a = "mia", b = sale .. "." .. attempt, c = sale })[scope]) then break end
    end
  end
  return problem
end

local FLAWS = {
  a = "Mia's second sale looks like a repeat of her first.",
  b = "The retry brings a new receipt, so it looks like a new sale.",
  e = "The retry finds the receipt and skips `DECR`, which was never sent.",
  g = "`DECR` was executed, but the retry finds no receipt and repeats it." }

local function option(label) return { label, function() end } end

challenge { "design", "Mia buys two mugs, one by one. Any one reply may be lost; the shop then restarts that sale. Always end at 498.",
  moves = { option "A receipt per customer", option "A receipt per attempt", option "A receipt per sale", option "Begin its name with {mugs}",
            option "Receipt, then DECR", option "Both in one script", option "DECR, then receipt" },
  forecast = { "How many receipts will there be?", choices = { "None", "One", "Two", "Three" } },
  label = "Pick three", limit = 3, solution = "cdf", hint = "What does the retry find, and what does the second sale find?",
  judge = function(letters)
    local scope, method = letters:match "^[^abc]*([abc])[^abc]*$", letters:match "^[^efg]*([efg])[^efg]*$"
    if not (scope and method) then return "Choose one kind of receipt, and one way to write it.", false, { forecast = 1 } end
    local problem
    for lost = 1, method == "g" and 3 or 2 do
      restock()
      problem = backstage(function() return sell_two(scope, letters:find "d" and "{mugs}:" or "sale:", method, lost) end)
      if stock() ~= 498 then break end
    end
    local left, receipts = stock(), {}
    for _, each in ipairs(c.nodes) do
      for _, key in ipairs(each:call "KEYS *:*") do receipts[#receipts + 1] = key end
    end
    table.sort(receipts)
    local result = { forecast = #receipts + 1 }
    figure { "evidence", { n1, "GET mugs" }, { "Receipts", text = #receipts > 0 and table.concat(receipts, "\n") or "none" } }
    if problem then return ("*n1* replies %s: the keys of a script must share a slot."):format(problem:match "%u+"), false, result end
    if left == 498 then return "Whichever reply is lost, the stock ends at 498. Receipt and sale are written together, or not at all.", true, result end
    local flaw = FLAWS[scope] or FLAWS[method]
    return ("The stock can end at %d. %s"):format(left, flaw), false, result
  end }

restock()
backstage(function()
  c:scale { replicas = 1 }
  wait "10s"
  cut(n1, c.n4)
end)
step "The limit of a receipt"
figure { "sequence", shop, n1, c.n4, keys = "mugs", show = "promotion", hide = "lag", clock = false }
beat "A receipt prevents repeats, not losses. *n1* replies `OK`, and crashes. Its replica *n4* has neither the sale nor the receipt."
  shop:call("EVAL", SELL, 2, "mugs", "{mugs}:17")
  n1:power_off()
  wait_until(function() return c.n4:role() == "primary" and c.n4:state() == "ok" end, "60s")
  expect(c.n4:call "GET mugs" == "500" and not c.n4:call "GET {mugs}:17", "the sale and its receipt are lost")
