-- Lab 25: create a cluster from six empty nodes, store keys in it, and crash a primary.
-- Guide: docs/guide/25-create-and-use.md
title "Create and use a cluster"

local c = cluster { primaries = 3, replicas = 1, ip = "127.0.0.1", port = 7000, node_timeout = "5s", appendonly = "yes",
  enable_debug_command = "local" }
local nodes, n1, n2 = c.nodes, c.n1, c.n2 -- a typed del-node removes a node from c
local MIA, ZOE = slot_of "cart:mia", slot_of "cart:zoe"
local CREATE = "redis-cli --cluster create 127.0.0.1:7000 127.0.0.1:7001 127.0.0.1:7002 127.0.0.1:7003 127.0.0.1:7004 127.0.0.1:7005"
  .. " --cluster-replicas 1"

lab { "Create", "Store a key", "Follow MOVED", "Two keys at once", "Survive a crash" }

local function cli(node, command, ...) return ("redis-cli -p %d " .. command):format(node.port, ...) end

local function first_node(condition)
  for _, node in ipairs(nodes) do
    if condition(node) then return node end
  end
end

local function stopped_node(except) return first_node(function(node) return node ~= except and node:status() ~= "running" end) end

local function ask_to_start(node)
  local line = (node:status() == "frozen" and "pkill -CONT -f %d" or "redis-server %d/redis.conf"):format(node.port)
  return lab.miss("%s is not running, and this goal needs it. In the shell, run `%s`.", node, line), line
end

-- The first range of slots that no primary claims.
local function unassigned()
  local ends, first, last = {}, 0, 16383
  for _, node in ipairs(c:primaries()) do
    for from, to in node:nodes():match "myself[^\n]-connected([^\n[]*)":gmatch "(%d+)%-?(%d*)" do
      ends[tonumber(from)] = tonumber(to) or tonumber(from)
    end
  end
  while ends[first] do first = ends[first] + 1 end
  for from in pairs(ends) do
    if from > first then last = math.min(last, from - 1) end
  end
  if first <= last then return first, last end
end

local function is_spare(node)
  local primary = node:primary()
  return node:slots() == 0 and (not primary or primary:slots() == 0 or #c:replicas_of(primary) > 1)
end

local function is_behind(node)
  return node:state() ~= "ok" or node:primary() and node:replication() ~= "connected"
    or first_node(function(other) return not node:sees(other) or node:sees(other).follows ~= other:primary() end)
end

-- What three shards still lack, and the line that adds it; nothing if they are complete.
local function missing_part()
  if #c < #nodes then return lab.failed "A node has been removed, but this lab needs all six." end
  if stopped_node() then return ask_to_start(stopped_node()) end
  local primaries, first, last = c:primaries(), unassigned()
  local empty = first_node(function(node) return node:role() == "primary" and node:slots() == 0 end)
  if #primaries > 3 then return lab.failed("%d nodes own slots, so too few are left as replicas. The tool needs `--cluster-replicas 1`.", #primaries) end
  if #primaries < 3 and not (first and empty) then return lab.failed "The slots must be divided among three primaries, and there are fewer." end
  local outsider = first_node(function(node) return not (node:sees(n1) and n1:sees(node)) end)
  if outsider and first_node(function(node) return node ~= n1 and node ~= outsider and outsider:sees(node) and n1:sees(node) end) then
    return lab.waiting("60s", "Gossip will introduce %s and n1. After `CLUSTER FORGET`, that takes a minute.", outsider)
  elseif outsider then
    return lab.progress("%s and n1 do not know each other yet. `CLUSTER MEET` introduces them.", outsider),
      cli(outsider, "cluster meet 127.0.0.1 7000\nsleep 2")
  end
  if first then
    local former = first_node(function(node) return node:slots() > 0 and not node:owner(first) end)
    return lab.progress("Slots %d to %d have no owner yet. `CLUSTER ADDSLOTSRANGE` assigns them.", first, last),
      cli(#primaries < 3 and empty or former or primaries[3], "cluster addslotsrange %d %d", first, first + (last - first) // math.max(1, 3 - #primaries))
  end
  for _, primary in ipairs(primaries) do
    local spare = #c:replicas_of(primary) == 0 and first_node(is_spare)
    if spare and spare:sees(primary) then
      return lab.progress("%s has no replica yet. Send `CLUSTER REPLICATE` with its ID to %s.", primary, spare),
        cli(spare, "cluster replicate %s", primary:id())
    end
  end
  if first_node(is_behind) then return lab.waiting("7s", "Heartbeats spread the new roles, and each replica synchronizes with its primary.") end
end

-- Feedback for a goal that stores keys: the cluster comes first, then the last reply.
local function obstacle(last)
  local verdict, line = missing_part()
  if verdict then return verdict, line end
  local slot = last.error:match "^MOVED (%d+)"
  if slot then return lab.progress("%s does not own slot %s, and did nothing. Send the command to the owner.", last.node, slot) end
end

local function wrong_value(last, key, value)
  if last.command == "SET" and last.error == "" and last.words[2] ~= key then
    return lab.miss("That stored another key. The shop looks for exactly `%s`, in lower case.", key)
  end
  if (lab.value(key) or value) ~= value then return lab.miss("`%s` exists, but its value must be `%s`. Set it again.", key, value) end
  return obstacle(last)
end

goal {
  "Six empty nodes run on 127.0.0.1, ports 7000 to 7005. Make them a cluster of three primaries, each with one replica.",
  shows = "members",
  hints = { "The nodes must meet, divide the 16,384 slots, and pair up. `redis-cli --cluster` does all three; try `redis-cli --cluster help`.",
    "Use `redis-cli --cluster create`, six addresses such as `127.0.0.1:7000`, and `--cluster-replicas 1`. Then answer `yes`." },
  solution = CREATE .. "\nyes",
  check = function(typed)
    if stopped_node() or first_node(function(node) return node:slots() > 0 or node:info().cluster_known_nodes > 1 end) then
      local verdict, line = missing_part()
      return verdict or true, line
    end
    if typed.last.error:find "^CLUSTERDOWN" then return lab.miss "No node owns a slot yet, so none accepts a key. Create the cluster first." end
    if typed.last.text:find " %-%-replicas" then return lab.miss "Nothing was created. The option is named `--cluster-replicas`." end
    if typed.last.tool == "create" then
      return lab.miss "Nothing was created. The tool needs all six addresses as `IP:PORT`, and the whole word `yes` as your answer."
    end
  end,
  why = "Each of the 16,384 slots has one owner. redis-cli only set this up; the nodes now inform each other over the cluster bus.",
}

goal {
  "Store Mia's cart: set the key `cart:mia` to `tea`.",
  keys = { "cart:mia" },
  hints = { "A client connects to one node, and sends it ordinary Redis commands.", "Connect with `redis-cli -p 7000`, then use `SET key value`." },
  solution = function() return cli(c:owner(MIA) or n1, "set cart:mia tea") end,
  check = function(typed)
    if lab.value "cart:mia" == "tea" then return true end
    return wrong_value(typed.last, "cart:mia", "tea")
  end,
  why = function()
    return ("The key's slot is `CRC16(cart:mia) mod 16384` = %d. Its owner, %s, stores the key, and copies it to its replica."):format(MIA, c:owner(MIA))
  end,
}

-- Whether a line has ended with MOVED, which `-c` prevents, and whether a later one has set the key.
local function redirect_steps(typed)
  local has_seen = false
  for _, line in ipairs(typed.lines) do
    if has_seen and line.command:find "SET" and line.words[2] == "cart:zoe" and line.reply then return true, true end
    has_seen = has_seen or line.error:find("^MOVED " .. ZOE)
  end
  return has_seen, false
end

local entry = c:owner(ZOE) == n1 and n2 or n1
goal {
  ("Ask %s, on port %d, to store `mug` under `cart:zoe`. Leave out the `-c` option, and follow the reply yourself."):format(entry, entry.port),
  keys = { "cart:zoe" },
  hints = { "A node never forwards a command. `MOVED` names the key's slot, and the address of its owner.",
    "Leave redis-cli with `exit`, connect to the port that `MOVED` names, and repeat the `SET`." },
  solution = function() return cli(c:owner(ZOE) == entry and nodes[3] or entry, "set cart:zoe mug") end,
  check = function(typed)
    local has_seen, has_followed = redirect_steps(typed)
    local is_stored = lab.value "cart:zoe" == "mug"
    if is_stored and has_followed then return true end
    if has_seen or not is_stored then
      local verdict, line = wrong_value(typed.last, "cart:zoe", "mug")
      return verdict, line or has_seen and c:owner(ZOE) and cli(c:owner(ZOE), "set cart:zoe mug")
    end
    if stopped_node() then return ask_to_start(stopped_node()) end
    return lab.miss("The key is stored, but you followed no redirect yourself. From the shell, send it to port %d without `-c`.", entry.port)
  end,
  why = function()
    return ("Slot %d belongs to %s, so other nodes reply `MOVED`. From now on, let `redis-cli -c` follow it for you, as a client library does."):format(ZOE, c:owner(ZOE))
  end,
}

local shared_slot, tag
goal {
  "Store `user:zoe` and `cart:zoe` with a single `MSET`. Change their names if you must.",
  hints = { "All keys of a command must be in one slot. If a key has a part in braces, its hash tag, only that part is hashed.",
    "Use `MSET key value key value`, with the same tag, such as `{zoe}`, in both keys." },
  solution = "redis-cli -c -p 7000 mset user:{zoe} Zoe cart:{zoe} mug",
  check = function(typed)
    for _, request in ipairs(typed.requests) do
      local a, b = request.words[2], request.words[4]
      if request.command == "MSET" and request.error == "" and b and a ~= b and lab.value(a) and lab.value(b) then
        shared_slot, tag = slot_of(a), a:match "^[^{]*{([%w:_-]+)}"
        return true
      end
    end
    local last, verdict, line = typed.last, obstacle(typed.last)
    if verdict then return verdict, line end
    if last.command == "MSET" and last.error:find "^CROSSSLOT" then
      if #last.words ~= 5 then return lab.miss "These keys are in different slots. Use two keys, each followed by one value." end
      local a, b = slot_of(last.words[2]), slot_of(last.words[4])
      return lab.miss("They are in slots %d and %d, %s. Give both keys the same hash tag, in braces.",
        a, b, c:owner(a) == c:owner(b) and "now on one node, but they could move apart" or "on different nodes")
    end
    if last.command == "MSET" or last.command == "SET" then return lab.miss "Store two different keys in one command: `MSET key value key value`." end
  end,
  why = function()
    if not tag or #tag > 12 then return ("Both keys are in slot %d, and stay together when it moves. A common hash tag guarantees that."):format(shared_slot) end
    if not tag:lower():find "zoe" then
      return ("Only the tag `%s` is hashed, so both are in slot %d. If all customers had this tag, one node would hold them all: prefer `{zoe}`."):format(tag, shared_slot)
    end
    return ("Only the tag `%s` is hashed, so both keys are in slot %d, and move together. The braces are part of their names."):format(tag, shared_slot)
  end,
}

-- A replica can replace its primary only after it has received data from it.
local function is_replicated(primary)
  local replica = c:replicas_of(primary)[1]
  return replica and lab.value("cart:mia", replica) and replica:offset() > 0
end
wait_until(function() return c:owner(MIA) and is_replicated(c:owner(MIA)) end, "20s")
lab.assume(c:owner(MIA), "The owner of `cart:mia` has stopped too early.")

local victim, early_requests, has_new_victim = c:owner(MIA), 0, false

local function before_crash()
  local verdict, line = missing_part()
  if stopped_node() then return lab.miss("%s is down, but `cart:mia` belongs to %s. In the shell (`exit` redis-cli), run `%s`.", stopped_node(), victim, line), line end
  if verdict then return verdict, line end
  if not lab.value "cart:mia" then return lab.miss "`cart:mia` is gone. Set it to `tea` again first.", cli(victim, "set cart:mia tea") end
  if not is_replicated(victim) then return lab.waiting("10s", "The replica of %s is still copying its data.", victim) end
end

local function was_ordered(typed)
  for _, request in ipairs(typed.requests) do
    if request.reply and table.concat(request.words, " "):lower():find "^cluster failover ." then return true end
  end
end

---@param replica Node?
local function failover_step(replica)
  local function flags(node, flag) return node:status() == "running" and node:sees(victim) and node:sees(victim)[flag] end
  if first_node(function(node) return flags(node, "fail") end) then
    return lab.waiting("0s", "%s is FAIL. By default, all nodes refuse keys until %s is elected to serve its slots.", victim, replica or "its replica")
  end
  if first_node(function(node) return flags(node, "pfail") end) then
    return lab.waiting("0s", "One suspicion could mean a bad link, so FAIL needs two of three primaries.")
  end
  return lab.waiting("0s", "Each node starts a 5 s timer with its next PING. Without a reply, it suspects %s.", victim)
end

local function after_failover(typed, owner)
  for i = early_requests + 1, #typed.requests do
    local request = typed.requests[i]
    if request.node == owner and request.command:find "GET" and request.words[2] == "cart:mia" and request.reply then return true end
  end
  if not lab.value "cart:mia" then return lab.failed("%s has taken over, but it does not have `cart:mia`.", owner) end
  local line = cli(owner, "get cart:mia")
  if #typed.requests > early_requests and typed.last.node == victim then
    return lab.miss("%s is down, so it cannot even redirect you. Connect to any running node with `redis-cli -c`.", victim), line
  end
  if typed.last.error:find "^MOVED" then return lab.progress "`MOVED` names the new owner. Ask that node, or use `redis-cli -c`.", line end
  if first_node(function(node) return node:status() == "running" and node:owner(MIA) == victim end) then
    return lab.waiting("0s", "%s is a primary now, and announces its slots to the other nodes.", owner)
  end
  if was_ordered(typed) then return lab.progress("%s has replaced %s. Now ask a running node for the cart.", owner, victim), line end
  return lab.progress("%s has replaced %s, with the votes of a majority of the primaries. Now get the cart.", owner, victim), line
end

goal {
  "Crash the owner of `cart:mia` with `DEBUG SEGFAULT` (enabled for this lab), and leave it down. Then `GET` the cart.",
  keys = { "cart:mia" }, shows = "votes",
  hints = { ("`cart:mia` is in slot %d. When its owner has been silent for the node timeout, the other primaries can elect its replica."):format(MIA),
    function() return ("Send `DEBUG SEGFAULT` to port %d. After the failover, connect to another port with `redis-cli -c`, and use `GET`."):format(victim.port) end },
  solution = function() return cli(victim, "debug segfault") end,
  check = function(typed)
    local owner = c:owner(MIA)
    if victim:status() == "running" then
      has_new_victim = has_new_victim or owner and owner ~= victim
      victim, early_requests = owner or victim, #typed.requests
      local verdict, line = before_crash()
      return verdict or has_new_victim and lab.progress("All nodes run, and %s owns the cart now. Crash it, and leave it down.", victim), line
    end
    if owner and owner ~= victim and owner:state() == "ok" then return after_failover(typed, owner) end
    early_requests = #typed.requests
    local replica = first_node(function(node) return node:status() == "running" and node:primary() == victim end)
    if stopped_node(victim) and not (replica and #c:primaries() >= 2) then
      local _, line = ask_to_start(victim)
      return lab.miss("No failover is possible: %s. To start over, run `%s` in the shell.",
        replica and "one primary of three is no majority" or "the replica is down too", line), line
    end
    return failover_step(replica)
  end,
  why = function()
    return ("%s serves its copy of the cart. But a primary replies without waiting for its replica, so a write just before the crash could be lost.")
      :format(c:owner(MIA))
  end,
}

local zoe_owner = c:owner(ZOE) or n2
takeaway { "Clients follow MOVED.", "A node never forwards a command. It names the owner.",
  zoe_owner == entry and nodes[3] or entry, "MOVED " .. zoe_owner.name, zoe_owner }
takeaway { "One command, one slot.", "Give keys the same hash tag if you use them together.", "user:{zoe}", "cart:{zoe}", c:owner(slot_of "{zoe}") }
takeaway { "Keep several addresses.", "After a crash, only a running node can name the new owner.",
  victim, first_node(function(node) return node:status() == "running" and node ~= c:owner(MIA) end) or victim, ("MOVED %s"):format(c:owner(MIA) or victim) }
