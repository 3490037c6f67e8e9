-- Lab 26: add a shard to a cluster and remove another one, while a client keeps sending requests.
-- Guide: docs/guide/26-scale-out-and-in.md
title "Scale out and in"

local c = cluster { primaries = 3, replicas = 1, formed = true, ip = "127.0.0.1", port = 7000, node_timeout = "5s" }
local n1, n2, n3 = c.n1, c.n2, c.n3 -- a typed del-node removes a node from c
local n7 = node { ip = "127.0.0.1", port = 7006, node_timeout = "5s" }
local n8 = node { ip = "127.0.0.1", port = 7007, node_timeout = "5s" }
local shop = c:client { name = "shop", rate = 15, keys = "order:{1..300}", mix = { set = 1, get = 1 } }
local DATA = { ["cart:mia"] = "tea", ["stock:mug"] = "500", ["user:zoe"] = "Zoe", ["cart:zoe"] = "mug", ["stock:tea"] = "80", ["user:mia"] = "Mia" }
local TAG, TAGGED_KEYS = "{deals}", 200 -- one large, busy slot, among the first that its owner gives away
local TOLERANCE = 150 -- slots; rebalance ignores differences below 2%

local all = cluster { nodes = { n1, n2, n3, c.n4, c.n5, c.n6, n7, n8 } }
local needed, members, owners = all.nodes, c.nodes, c:primaries() -- these must run, stay in the cluster, and keep slots

local function cli(node, command, ...) return ("redis-cli -p %d " .. command):format(node.port, ...) end
local function tool(command, ...) return "redis-cli --cluster " .. command:format(...) end

local function those(nodes, condition)
  local found = {}
  for _, node in ipairs(nodes) do
    if condition(node) then found[#found + 1] = node end
  end
  return found
end

-- `fix` can delete the keys that are still on the source, if the target has more. Returns a line that moves some of them.
local function migrate_rest()
  local source, rest = all:owner(slot_of(TAG)), {}
  local id = source and source:nodes():match("%[" .. slot_of(TAG) .. "%->%-(%x+)")
  local target = those(all:running(), function(node) return node:id() == id end)[1]
  if not target then return end
  for i = 1, TAGGED_KEYS do rest[#rest + 1] = lab.value(TAG .. i, source) and TAG .. i end
  if #rest == 0 or #rest > TAGGED_KEYS / 2 then return end
  return cli(source, "migrate 127.0.0.1 %d \"\" 0 5000 replace keys %s", target.port, table.concat(rest, " ", 1, math.min(#rest, 10)))
end

local function rule(typed)
  local stopped = those(needed, function(node) return node:status() ~= "running" end)[1]
  if shop.failed > 0 then
    return lab.failed("A request of the shop has failed%s. Every slot needs a running owner at all times.", stopped and " while " .. stopped.name .. " was down" or "")
  end
  if stopped then
    local line = (stopped:status() == "frozen" and "pkill -CONT -f %d" or "redis-server %d/redis.conf"):format(stopped.port)
    return lab.miss("%s is not running, and this goal needs it. Bring it back with `%s`.", stopped, line), line
  end
  for _, node in ipairs(members) do
    if not node:sees(node == n1 and n3 or n1) then return lab.failed("%s has left the cluster, but it is still needed.", node) end
  end
  for _, node in ipairs(all:running()) do
    local slot = node:nodes():match "%[(%d+)%-[<>]"
    if slot and node:primary() and not node:primary():nodes():find "%[%d" then -- Valkey replicates the marks
      return lab.miss("The replica %s still marks slot %s as open. Clear that at its primary.", node, slot), cli(node:primary(), "cluster setslot %s stable", slot)
    end
    local line = slot and migrate_rest()
    if line then return lab.miss("Slot %s is still open, and `--cluster fix` could lose its remaining keys. `MIGRATE` them first, or restart the goal.", slot), line end
    if slot then return lab.miss("Slot %s is still open, so the tool moves no others. `--cluster fix` closes it.", slot), tool "fix 127.0.0.1:7000" end
  end
  for key in pairs(DATA) do
    if not lab.value(key) then return lab.failed("The shop can no longer read `%s`. A slot must move with its keys, while its owner still runs.", key) end
  end
  for _, node in ipairs(owners) do
    if node:slots() == 0 then return lab.failed("%s has lost all its slots, but it must remain a primary.", node) end
  end
  local wrong_id = typed.last.tool and typed.last.output:match "No such %a+ %a+ (%S+)"
    or typed.last.output:match "specified node %((.-)%) is not known"
  if wrong_id and #wrong_id ~= 40 then
    local mistake = wrong_id:find "^n%d$" and ("Redis knows no names such as `%s`"):format(wrong_id)
      or (wrong_id:find ":%d+$" or wrong_id:find "^700%d$") and "That is an address, not a node ID" or "That is not a whole node ID"
    return lab.miss("%s. Run the command again with the ID, 40 characters: click the node, or copy it from `CLUSTER NODES`.", mistake)
  end
end

lab { "Add a primary", "Give it a replica", "Move a quarter", "Empty n2", "Remove two nodes", rule = rule }

for key, value in pairs(DATA) do shop:set(key, value) end
for i = 1, 300 do shop:set("order:" .. i, "paid") end

-- True once all members have the same view of the node; the tool refuses to work before that.
local function agreed(node)
  for _, member in ipairs(members) do
    local belief = member:sees(node)
    if not (belief and node:sees(member) and belief.follows == node:primary() and belief.slots == node:slots() and node:state() == "ok") then
      return lab.waiting("4s", "Heartbeats are spreading the change to all nodes.")
    end
  end
  return true
end

local function has_met(node) return node:info().cluster_known_nodes > 1 end

local function not_added(node, last)
  if node:slots() > 0 then return lab.failed("%s has claimed slots that already have an owner. A new node must join empty.", node) end
  local option = last.output:match "Unrecognized option[^']*'([%w-]+)'"
  if option and #option < 40 then
    return lab.miss("The tool does not know `%s`, or its value is missing. `redis-cli --cluster help` lists the options.", option)
  end
  if last.tool == "add-node" and not last.output:find("Adding node 127.0.0.1:" .. node.port, 1, true) then
    return lab.miss("%s has not joined. `add-node` takes the new address first, `127.0.0.1:%d`, and then that of a member.", node, node.port)
  end
end

goal {
  "Add the empty node n7, 127.0.0.1:7006, to the cluster as a primary. In this lab, no request of the shop may fail.",
  shows = "members",
  hints = { "A new node needs to meet only one member, such as 127.0.0.1:7000. Gossip introduces it to the others.",
    "Use `redis-cli --cluster add-node NEW MEMBER`, with two addresses." },
  solution = tool "add-node 127.0.0.1:7006 127.0.0.1:7000",
  check = function(typed)
    if n7:role() == "replica" then return lab.failed "n7 has joined as a replica, which cannot receive slots. Add it without `--cluster-slave`." end
    if not has_met(n7) then return not_added(n7, typed.last) end
    if n7:sees(n8) and n7:info().cluster_known_nodes == 2 and not n8:sees(n1) then
      return lab.miss "n7 knows only n8, which is not a member. Introduce it to one with `CLUSTER MEET`.", cli(n7, "cluster meet 127.0.0.1 7000")
    end
    return agreed(n7)
  end,
  why = "n7 is a member, but it has no slots, so the shop sends it no requests. A cluster never rebalances by itself.",
}
members[#members + 1] = n7

goal {
  "Before n7 gets any data, make the empty node n8, 127.0.0.1:7007, its replica. While you type, a click on a node inserts its ID.",
  hints = { "A replica names its primary by node ID. `CLUSTER NODES` lists the IDs, and a click on a node inserts its ID.",
    "Use `add-node` again, with `--cluster-slave --cluster-master-id ID`. A node that has already joined needs `CLUSTER REPLICATE ID`." },
  solution = function() return tool("add-node 127.0.0.1:7007 127.0.0.1:7000 --cluster-slave --cluster-master-id %s", n7:id()) end,
  check = function(typed)
    if n7:role() == "replica" then return lab.failed "n7 has become a replica itself. `CLUSTER REPLICATE` goes to n8, with the ID of n7." end
    if n8:primary() == n7 then return n8:replication() == "connected" and agreed(n8) or lab.waiting("6s", "n8 is synchronizing with n7.") end
    if n8:slots() > 0 then return lab.failed "n8 owns slots, so it cannot become a replica." end
    if n8:sees(n7) then
      local role = n8:primary() and "a replica of " .. n8:primary().name or "an empty primary"
      return lab.miss("n8 has joined, but as %s. Send it `CLUSTER REPLICATE` with the ID of n7.", role), cli(n8, "cluster replicate %s", n7:id())
    end
    if has_met(n8) then return lab.waiting("4s", "n8 is meeting the other nodes.") end
    if n7:slots() > 0 then return lab.miss "n7 already owns slots, and has the only copy of their keys. Add its replica now." end
    return not_added(n8, typed.last)
  end,
  why = "The replica comes before the slots, so that n8 copies keys as they reach n7. It copies asynchronously: a crash of n7 can still lose the newest ones.",
}
members[#members + 1] = n8

-- A slow link stands for gigabytes of data: the large slot takes seconds to move. Random letters do not compress.
local letters = {}
for i = 1, 4000 do letters[i] = string.char(math.random(97, 122)) end
local page = table.concat(letters)
for i = 1, TAGGED_KEYS do
  shop:set(TAG .. i, page)
  if i % 20 == 0 then DATA[TAG .. i] = page end
end
local slow_link = link(owners, n7, { bandwidth = "160KB", one_way = true })
local is_busy = true
spawn(function()
  while is_busy do
    shop:get(TAG .. math.random(TAGGED_KEYS))
    wait "100ms"
  end
end)

goal {
  ("Give n7 a quarter of the slots, about 4,096. Watch the redirects when slot %d moves: it has %d busy keys, tagged `%s`.")
    :format(slot_of(TAG), TAGGED_KEYS, TAG),
  keys = { TAG .. 1 },
  hints = { "Slots move with their keys while the cluster serves them. `--cluster reshard` asks what to move, and `--cluster rebalance` computes it.",
    "Run `redis-cli --cluster reshard 127.0.0.1:7000`. Answer `4096`, the ID of n7, `all` and `yes`." },
  solution = tool "rebalance 127.0.0.1:7000 --cluster-use-empty-masters",
  check = function(typed)
    local slots = n7:slots()
    if n7:role() == "replica" then return lab.failed "n7 has become a replica, which cannot receive slots." end
    if math.abs(slots - 4096) <= TOLERANCE then return agreed(n7) end
    if slots > 4096 then return lab.miss("n7 owns %d slots, %d too many. `--cluster rebalance` evens out the shares.", slots, slots - 4096) end
    if slots > 0 then return lab.progress("n7 owns %d of its 4,096 slots. Move %d more.", slots, 4096 - slots) end
    if typed.last.output:find "No rebalancing" then return lab.miss "`rebalance` ignores a primary without slots, unless you add `--cluster-use-empty-masters`." end
    if typed.last.tool == "reshard" then return lab.miss "The tool has ended, and n7 has received nothing. Run it again, with the ID of n7 as the receiver, and the whole word `yes`." end
  end,
  why = function()
    if shop.asked == 0 then
      return ("No request failed, and %d `MOVED` corrected the shop's map. There was no `ASK`, because no request met a half-moved slot."):format(shop.moved)
    end
    return "No request failed. For a key that had moved, `ASK` sent the shop to n7 just once: the rest of that slot was still on the source."
  end,
}
is_busy = false
slow_link:heal()

owners = { n1, n3, n7 }
local old_replica = those(all:replicas_of(n2), function(node) return node ~= n8 end)[1]
lab.assume(old_replica, "n2 no longer has its replica.")

goal {
  "The machine of n2, port 7001, will be retired. Move all its slots away, so that n1, n3 and n7 own about 5,461 each.",
  hints = { "`--cluster rebalance` gives each primary a share in proportion to its weight, which is 1 by default.",
    "Use `redis-cli --cluster rebalance 127.0.0.1:7000 --cluster-weight ID=0`, with the ID of n2." },
  solution = function() return tool("rebalance 127.0.0.1:7000 --cluster-weight %s=0", n2:id()) end,
  check = function(typed)
    if n2:slots() > 0 then
      if typed.last.output:find "is not empty" then return lab.miss "`del-node` refuses a node that owns slots, because their keys would be lost. Move the slots first." end
      if typed.last.tool == "rebalance" then return lab.miss "n2 keeps a share unless its weight is 0: add `--cluster-weight ID=0`, with its ID." end
      return typed.last.tool == "reshard" and lab.progress("n2 still owns %d slots.", n2:slots())
    end
    if #all:primaries() > 3 then return lab.failed "The slots of n2 have gone to a fourth primary. They must go to n1, n3 and n7." end
    local verdict = agreed(n2)
    if verdict == true and those(owners, function(node) return math.abs(node:slots() - 5461) > TOLERANCE end)[1] then
      return lab.miss("n2 is empty, but n1, n3 and n7 own %d, %d and %d slots. Even them out.", n1:slots(), n3:slots(), n7:slots()),
        tool "rebalance 127.0.0.1:7000"
    end
    return verdict
  end,
  why = function()
    if not n2:primary() then return "n2 owns no slots, so it can leave without an outage. Until then, it is still a member." end
    if old_replica:primary() == n2:primary() then
      return ("%s took the last slot of n2. To n2 and its replica %s, that looks like a failover, so both now follow %s. They are still members.")
        :format(n2:primary(), old_replica, n2:primary())
    end
    return ("%s took the last slot of n2. To n2, that looks like a failover, so it becomes a replica of the new owner. It is still a member."):format(n2:primary())
  end,
}

members = those(members, function(node) return node ~= n2 and node ~= old_replica end)
needed = members

local ids = { [n2] = n2:id(), [old_replica] = old_replica:id() } -- CLUSTER RESET HARD changes an ID

local forgetters = {} -- by node: a member that has forgotten it while others have not

local function removal(node)
  local id = n1:nodes():find(ids[node], 1, true) and ids[node] or n1:sees(node) and node:id() or ids[node]
  local listing = those(members, function(member) return member:sees(node) or member:nodes():find(id, 1, true) end)
  if #listing == 0 and node:status() == "running" and has_met(node) then
    return lab.progress("The members have forgotten %s, but as a replica it keeps copying. Send it `CLUSTER RESET`, or stop it.", node),
      cli(node, "cluster reset")
  end
  if #listing == 0 then return end
  local forget = tool("call 127.0.0.1:7000 cluster forget %s", id)
  if node:status() ~= "running" or not has_met(node) then
    return lab.miss("%s still lists %s: stopping or resetting a node does not remove it. Send `CLUSTER FORGET` to all with `--cluster call`.",
      listing[1], node), forget
  end
  if #listing < #members then
    forgetters[node] = those(members, function(member) return not member:sees(node) end)[1]
    return lab.miss("%s still lists %s, and gossip brings it back after 60 s. Until then `del-node` fails; use `--cluster call ADDRESS cluster forget ID`.",
      listing[1], node),
      cli(node, "cluster reset\n") .. forget
  end
  local verdict = forgetters[node] and lab.miss("%s is back: %s banned it for 60 s, then learned it again by gossip. `del-node` makes all forget it at once.",
    node, forgetters[node])
  return verdict, tool("del-node 127.0.0.1:7000 %s", node:id())
end

local last_listed = now()
goal {
  ("Remove n2 and its former replica %s from the cluster. Every member must forget them, and they must still be gone a minute later."):format(old_replica),
  shows = "members",
  hints = { "Each node has its own list of members. All must forget a node within 60 s, or gossip brings it back.",
    "Use `redis-cli --cluster del-node 127.0.0.1:7000 ID`, once for each of the two nodes." },
  solution = tool("del-node 127.0.0.1:7000 %s", old_replica:id()),
  check = function()
    local verdict, line = removal(old_replica)
    local n2_verdict, n2_line = removal(n2)
    if not line and not n2_line then
      return now() - last_listed >= "75s" or lab.waiting("75s", "No member lists them now. A forgotten node is banned for 60 s; does gossip bring them back then?")
    end
    last_listed = now()
    if verdict then return verdict, line end
    if n2_verdict then return n2_verdict, n2_line end
    return not (line and n2_line) and lab.progress("One is gone. Now remove %s.", line and old_replica or n2), line or n2_line
  end,
  why = "The ban is over, and both stay out: every member forgot them in time, so none gossips about them. No request of the shop has failed.",
}

takeaway { "Join, replicate, move.", "A new primary starts empty. Give it a replica, then slots.", n7, n8 }
takeaway { "Slots move under load.", "Clients follow ASK during a move, and MOVED after it.", "ASK n7", "MOVED n7" }
takeaway { "Empty it, then remove it.", "del-node makes every member forget the node. Stopping it does not.", n2, old_replica }
