-- Lab 27: find five faults in the output of CLUSTER NODES, INFO and the logs, and repair them without losing a key.
-- Guide: docs/guide/27-read-and-repair.md
title "Read and repair"

-- With the validity factor 0, a replica stays eligible however long the learner reads.
local c = cluster { primaries = 3, replicas = 1, formed = true, ip = "127.0.0.1", port = 7000, node_timeout = "5s",
  cluster_replica_validity_factor = 0 }
local nodes, n1 = c.nodes, c.n1 -- a typed del-node removes a node from c
local SLOT, SLOT_KEYS = slot_of "cart:mia", { "cart:mia", "order:16858", "order:69553", "order:78512" }
local KEYS = { "cart:zoe", "stock:tea", "stock:mug", table.unpack(SLOT_KEYS) } -- some in each shard
local SHARD_KEYS = { "stock:mug", "cart:zoe", "stock:tea" } -- one in each
local VALUES = { ["cart:zoe"] = "mug", ["stock:tea"] = "80", ["stock:mug"] = "50", ["cart:mia"] = "tea" }
local crashed = {} -- the nodes that the present goal has stopped
local past_epoch -- of the election that the learner investigates

local function cli(node, command, ...) return ("redis-cli -p %d " .. command):format(node.port, ...) end
local function pick(list) return table.remove(list, math.random(#list)) end

local function first_node(condition)
  for _, node in ipairs(nodes) do
    if condition(node) then return node end
  end
end

local function lost(key) return lab.failed("`%s` is lost: it was deleted, its node stopped without saving it, or another node took its slot.", key) end

local function rule()
  if #c ~= #nodes then return lab.failed "This lab needs the same six nodes throughout." end
  if past_epoch and first_node(function(node) return node:status() == "running" and node:epoch() > past_epoch end) then
    return lab.failed "Your command has begun a new epoch, which hides last night's. Investigate before you change anything."
  end
  for _, key in ipairs(KEYS) do
    if not first_node(function(node) return lab.value(key, node) end) then
      local restarted = first_node(function(node) return crashed[node] and node:slots() > 0 end)
      if restarted then return lab.failed("%s came back as a primary without data, and its replica copied that: every key of the shard is lost. Promote first.", restarted) end
      return lost(key)
    end
  end
  local stopped = first_node(function(node) return node:status() ~= "running" and not crashed[node] end)
  if not stopped then return end
  if stopped:status() == "dead" and first_node(function(node) return node:primary() == stopped end) then
    return lab.failed("You have stopped the primary %s, which adds an outage to the fault.", stopped)
  end
  local line = (stopped:status() == "frozen" and "pkill -CONT -f %d" or "redis-server %d/redis.conf"):format(stopped.port)
  return lab.miss("%s is not running, and this goal needs it. Bring it back with `%s`.", stopped, line), line
end

lab { "Who took over?", "A stuck reshard", "A stale copy", "An outage", "A second outage", rule = rule }

-- True once clients can read every key.
local function serving()
  if #c:primaries() > 3 and first_node(function(node) return crashed[node] and node:slots() > 0 end) then
    return lab.waiting("2s", "The restarted node does not know yet that it has been replaced.")
  end
  if #c:primaries() ~= 3 then return lab.failed "The cluster no longer has three primaries with slots." end
  for _, key in ipairs(KEYS) do
    if not lab.value(key) then return lab.waiting("10s", "The owner of `%s` does not have that key. Watch what happens to the other copy.", key) end
  end
  return select(2, c:states()) == 0 or lab.waiting("5s", "Every slot has an owner. The nodes are about to accept requests again.")
end

local function is_behind(node)
  return node:state() ~= "ok" or first_node(function(other)
    local belief = node:sees(other)
    return not belief or belief.fail or belief.follows ~= other:primary() or belief.slots ~= other:slots()
  end)
end

local function is_healthy()
  for _, primary in ipairs(c:primaries()) do
    local replica = c:replicas_of(primary)[1]
    if not replica or replica:replication() ~= "connected" or replica:offset() == 0 then return false end
  end
  return #c:primaries() == 3 and not first_node(is_behind)
end

-- Each fault begins in three complete shards, however the last one was repaired.
local function restore()
  for _, node in ipairs(nodes) do
    if node:status() == "frozen" then node:thaw() elseif node:status() ~= "running" then node:restart() end
    node:call("CONFIG", "SET", "cluster-replica-no-failover", "no", "masterauth", "")
  end
  crashed, past_epoch = {}, nil
  for _ = 1, 5 do
    if wait_until(is_healthy, "20s") then break end
    for _, node in ipairs(nodes) do
      local alone = first_node(function(other) return other:slots() > 0 and #c:replicas_of(other) == 0 end)
      for _, other in ipairs(nodes) do
        if not node:sees(other) then node:call("CLUSTER", "MEET", other.ip, other.port) end
      end
      if alone and node:slots() == 0 and (not node:primary() or #c:replicas_of(node:primary()) > 1) then node:call("CLUSTER", "REPLICATE", alone:id()) end
    end
  end
  lab.assume(is_healthy(), "The cluster no longer has three primaries with a working replica each.")
end

local function crash(primary)
  local replica = c:replicas_of(primary)[1]
  primary:kill()
  primary:delete_data()
  crashed[primary] = true
  return primary, replica
end

-- The node that a line of CLUSTER NODES or of --cluster check describes.
local function subject(line)
  local id = line:match "^[MS]: (%x+)" or line:match "(%x+) [%d.]+:%d+@"
  return first_node(function(node) return node:id() == id end)
end

for _, key in ipairs(KEYS) do c:owner(slot_of(key)):call("SET", key, VALUES[key] or "paid") end
restore()

do -- A failover that is already over.
  local old, new = crash(pick(c:primaries()))
  local voters = c:primaries()
  wait_until(function() return new:role() == "primary" end, "60s")
  wait "1s"
  restore()
  past_epoch = new:epoch()
  goal {
    concealed = true, shows = "votes",
    evidence = {
      { "This cluster, on ports 7000 to 7005, had a failover last night. Run `CLUSTER NODES`, and select the line of the node that was promoted.",
        hints = { "The winner of an election gets a new epoch, higher than all others.",
          "In `redis-cli -p 7000 cluster nodes`, the epoch stands before `connected`. Find the `master` with the highest." },
        solution = cli(n1, "cluster nodes | grep :%d", new.port),
        check = function(line)
          local node = subject(line)
          if node == new or line:find "election won" then return true end
          if node and node:primary() then return lab.miss("%s is a replica (`slave`). The promoted node is a `master` now.", node) end
          return node and lab.miss("%s is a primary, but another one has a higher epoch: the number before `connected`.", node)
        end,
        why = ("Found: an election gives its winner a new epoch, and %s has the highest, %d. (A reshard also raises one.)"):format(new, new:epoch()) },
      { ("Which node did %s replace? It has restarted since. Select its line."):format(new),
        hints = { "An old primary that returns becomes a replica of its successor.",
          ("Find the line in which the ID of %s, `%s`, follows `slave`."):format(new, new:id():sub(1, 6)) },
        solution = cli(n1, "cluster nodes | grep :%d", old.port),
        check = function(line)
          local node = subject(line)
          if node then return node == old or lab.miss("Not %s. The old primary has come back as a replica of %s.", node, new) end
          return line:find(old:id()) and line:lower():find "fail"
        end,
        why = ("Found: when %s returned, it found its slots taken, and became a replica of %s."):format(old, new) },
      { ("Who voted for %s? Select a log line that records a vote. Search `*/redis.log` for `auth`, the log's word for a vote."):format(new),
        hints = { "Only primaries vote, and each logs its own vote as a failover authorization.",
          ("Use `cat` or `grep auth` on the log of %s or %s, the other two primaries."):format(voters[1], voters[2]) },
        solution = ("grep granted %d/redis.log"):format(voters[1].port),
        check = function(line)
          if line:find("auth granted to " .. new:id()) then return true end
          if line:find "election" then return lab.miss "This is the candidate's side. A vote is in the log of the primary that gave it." end
          return line:find(old:id()) and lab.miss("This line is about %s. A vote names the ID of %s.", old, new)
        end },
    },
    why = ("%s and %s, two of the three primaries, voted for %s to replace %s. `CLUSTER NODES` shows the result; the logs show when and how.")
      :format(voters[1], voters[2], new, old),
  }
end

restore()
do -- A migration that has moved one of four keys.
  local source, target = c:owner(SLOT), nil
  repeat target = pick(c:primaries()) until target ~= source
  target:setslot(SLOT, "importing", source)
  source:setslot(SLOT, "migrating", target)
  source:migrate(target, "cart:mia")

  local function is_marked(node) return node:role() == "primary" and node:nodes():find("[" .. SLOT .. "-", 1, true) end
  local function keys_on(node)
    local keys = {}
    for _, key in ipairs(SLOT_KEYS) do keys[#keys + 1] = lab.value(key, node) and key end
    return keys
  end

  goal {
    concealed = true, keys = SLOT_KEYS,
    evidence = {
      { "A colleague's reshard was interrupted, and the tool now refuses to move slots. Select a line that shows what was left unfinished.",
        hints = { "A migration marks its slot on the source and on the target. Each shows the mark only on its own line of `CLUSTER NODES`.",
          "`redis-cli --cluster check 127.0.0.1:7000` asks every node." },
        solution = cli(source, "cluster nodes | grep myself"),
        check = function(line)
          if line:find("%[" .. SLOT .. "%-[<>]") or line:find(" " .. SLOT .. "%.?$") then return true end
          return subject(line) and lab.miss "This line has no mark. A node shows only its own marks, so ask each primary, or use `--cluster check`."
        end,
        why = ("Found: slot %d is open. It is migrating from %s to %s. Only these two know that, and each has some of its keys."):format(SLOT, source, target) },
    },
    ("Close slot %d, so that one primary owns it and has all four of its keys."):format(SLOT),
    hints = { "The keys must be on one node before the marks go. Otherwise clients cannot reach some of them.",
      function()
        if #keys_on(target) > 1 then return "Move the remaining keys with `MIGRATE`, then assign the slot with `CLUSTER SETSLOT`." end
        return "`redis-cli --cluster fix`, with the address of any node, gathers the keys on one primary and removes the marks."
      end },
    solution = "redis-cli --cluster fix 127.0.0.1:7000",
    check = function()
      local owner, marked = c:owner(SLOT), first_node(is_marked)
      if not owner then return lab.failed("Slot %d has no owner now.", SLOT) end
      local other = first_node(function(node) return node ~= owner and node:role() == "primary" and keys_on(node)[1] end)
      for _, key in ipairs(SLOT_KEYS) do -- a replica of Redis 7.0 keeps what its primary has dropped
        if not first_node(function(node) return node:role() == "primary" and lab.value(key, node) end) then return lost(key) end
      end
      if not other and not marked then return serving() end
      if not other then return lab.progress("%s has all keys, but %s still marks the slot.", owner, marked), cli(marked, "cluster setslot %d stable", SLOT) end
      if is_marked(owner) and is_marked(other) then
        if #keys_on(other) == 1 then return false end
        -- fix can lose keys once the target has more of them than the source.
        local rest = table.concat(keys_on(owner), " ")
        if rest == "" then return lab.progress("%s has all keys. Now assign the slot to it.", other), cli(other, "cluster setslot %d node %s", SLOT, other:id()) end
        return lab.progress("%s still has keys of the slot.", owner), cli(owner, "migrate 127.0.0.1 %d \"\" 0 5000 replace keys %s", other.port, rest)
      end
      return lab.miss("Removing a mark moves no key: `%s` is still on %s, where clients cannot reach it. %s", keys_on(other)[1], other,
          is_marked(other) and "Try `--cluster fix`." or "Set both marks again with `CLUSTER SETSLOT`."),
        cli(other, "cluster setslot %d importing %s\n", SLOT, owner:id()) .. cli(owner, "cluster setslot %d migrating %s", SLOT, other:id())
    end,
    why = function(typed)
      if typed.last.tool == "fix" and c:owner(SLOT) == source then
        return ("`fix` chose the node with the most keys, %s, so it undid the move. Nodes never finish such a migration by themselves."):format(source)
      end
      return ("%s owns slot %d and has all its keys. Nodes never finish such a migration by themselves: a tool or you must."):format(c:owner(SLOT), SLOT)
    end,
  }
end

restore()
do -- A replica that cannot log in to its primary.
  local replica = pick(c:replicas())
  local primary = replica:primary()
  replica:admin "CONFIG SET masterauth old-secret"
  replica:admin "CLIENT KILL TYPE master"
  local key = SHARD_KEYS[1]
  for _, each in ipairs(SHARD_KEYS) do key = lab.value(each, primary) and each or key end
  primary:call("SET", key, key == "cart:zoe" and "pot" or "12") -- the replica misses it
  wait "3s"
  goal {
    concealed = true, keys = { key },
    evidence = {
      { "Every node reports `cluster_state:ok`, but one replica receives no writes. Select a line that proves it.",
        hints = { "`CLUSTER NODES` describes the cluster bus. Replication has its own connection, which only `INFO replication` and `ROLE` describe.",
          "Run `redis-cli -p PORT info replication | grep link` for each replica." },
        solution = cli(replica, "info replication | grep link_status"),
        check = function(line, command)
          if command.node == replica and command.command == "ROLE" and (line:find "connect" or line:find "handshake") then return true end
          if line:find "link_status:down" or line:find "link_down_since" or line:find "Unable to AUTH" then return true end
          if line:find "link_status:up" then return lab.miss "This replica is connected to its primary. Ask the other two." end
          if line:find "connected_slaves:0" then return lab.miss "On a primary, that is suspicious; on a replica, it is normal. Find the replica's `master_link_status`." end
          return subject(line) and lab.miss "`connected` refers to the cluster bus here, not to replication. Ask the replicas for `INFO replication`."
        end,
        why = ("Found: %s has no replication link to %s. `CLUSTER NODES` shows only the cluster bus, a separate connection."):format(replica, primary) },
    },
    ("Find out why the link is down, and make %s replicate %s again."):format(replica, primary),
    hints = { ("A replica logs each attempt to connect. Read the end of `%d/redis.log`, and look up the setting behind it with `CONFIG GET`."):format(replica.port),
      ("%s sends the password in `masterauth`, but %s has none. On port %d, make it an empty string with `CONFIG SET`."):format(replica, primary, replica.port) },
    solution = cli(replica, "config set masterauth \"\""),
    check = function(typed)
      if replica:role() == "primary" then return lab.failed("%s is no longer a replica. Promoting a stale copy discards the writes that it has missed.", replica) end
      if replica:primary() ~= primary then
        return lab.miss("%s must replicate %s, which has no other replica.", replica, primary), cli(replica, "cluster replicate %s", primary:id())
      end
      for _, request in ipairs(typed.requests) do
        if request.reply == "OK" and table.concat(request.words, " "):lower():find "^config set requirepass ." then
          return lab.failed("%s now demands a password, which its clients do not have. Change the replica's `masterauth` instead.", request.node)
        end
      end
      if replica:replication() == "connected" then return serving() end
      local last = typed.last
      local password = last.reply == "OK" and table.concat(last.words, " "):lower():match "^config set %a+auth (.*)"
      if last.command == "CONFIG" and last.reply == "OK" and last.text:lower():find "requirepass" then
        return lab.miss "`requirepass` is the password that a node demands. The one that a replica sends is `masterauth`."
      end
      if password and last.node ~= replica then return lab.miss("`CONFIG SET` changes only the node that gets it. Send it to %s, on port %d.", replica, replica.port) end
      if password and password ~= "" then return lab.miss("%s has no password, so it rejects any. Set an empty string: `\"\"`.", primary) end
      return (password or replica:replication() == "sync") and lab.waiting("5s", "%s is connecting to its primary again.", replica)
    end,
    why = "An old `masterauth` broke the login; `CONFIG REWRITE` saves such a fix. `cluster_state` stayed `ok`, so monitor `master_link_status` too.",
  }
end

-- The option of the last line, if that was CLUSTER FAILOVER: "", "force" or "takeover".
local function failover_option(last) return table.concat(last.words, " "):lower():match "^cluster failover ?(.*)" end

local function takeover_line(typed)
  for i, line in ipairs(typed.lines) do
    if failover_option(line) == "takeover" and line.reply then return i end
  end
end

local function refused_failover(last, replica)
  if not failover_option(last) then return end
  if not (last.node and crashed[last.node:primary() or last.node] and last.node:role() == "replica") then
    return lab.miss("`CLUSTER FAILOVER` goes to the replica that is to be promoted, such as %s on port %d.", replica, replica.port)
  end
  if failover_option(last) == "" then return lab.miss "A plain `CLUSTER FAILOVER` needs the primary's help, and that primary is down. With `FORCE`, only votes are needed." end
end

restore()
do -- A crash, with a replica that is configured not to replace its primary.
  local primary = pick(c:primaries())
  c:replicas_of(primary)[1]:admin "CONFIG SET cluster-replica-no-failover yes"
  wait "5s"
  local _, replica = crash(primary)
  local witness = c:primaries()[1]
  wait "12s"

  local function after_promotion()
    if serving() ~= true then return serving() end
    if primary:status() ~= "running" then
      local line = ("redis-server %d/redis.conf"):format(primary.port)
      return lab.progress("%s serves the slots, so it is now safe to restart %s: `%s`.", replica, primary, line), line
    end
    if replica:nodes():find "myself,master,nofailover" then
      return lab.progress("%s still has `cluster-replica-no-failover yes`, which matters when it is a replica again. Use `CONFIG SET`.", replica),
        cli(replica, "config set cluster-replica-no-failover no")
    end
    return primary:replication() == "connected" or lab.waiting("10s", "%s finds its slots taken, and copies the data of %s.", primary, replica)
  end

  goal {
    concealed = true, shows = "votes", keys = SHARD_KEYS,
    evidence = {
      { "A primary has crashed. By default, all nodes reply `CLUSTERDOWN` until every slot is served. Select the line that shows why no failover follows.",
        hints = { "Find the failed primary, then look at the flags of its replica.", ("Ask a running node: `%s`."):format(cli(witness, "cluster nodes")) },
        solution = cli(witness, "cluster nodes | grep :%d", replica.port),
        check = function(line, command)
          if command.node == replica and command.text:find "no%-failover" and line:find "yes" then return true end
          if line:find "nofailover" then return true end
          return subject(line) == primary and lab.miss("That is the crashed primary, %s. Why does its replica not take over? Read the replica's flags.", primary)
        end,
        why = ("Found: %s has `cluster-replica-no-failover yes`, so it starts no election. Take your time: with validity factor 0, its copy never gets too old for one.")
          :format(replica) },
    },
    ("%s has no data on its disk. Get all six nodes working, with no `nofailover` flag, and without losing a key."):format(primary),
    hints = { ("The order matters. If %s returns while it is still the primary, %s copies its empty data."):format(primary, replica),
      ("Send `CLUSTER FAILOVER FORCE` to port %d, and correct its setting with `CONFIG SET`. Then use `redis-server`."):format(replica.port) },
    solution = cli(replica, "cluster failover force"),
    check = function(typed)
      if replica:slots() > 0 then return after_promotion() end
      if primary:slots() > 0 then return serving() end
      if replica:primary() ~= primary then return lab.failed("%s is no longer a replica of %s, so it cannot replace it.", replica, primary) end
      if not replica:nodes():find "myself,slave,nofailover" or typed.last.node == replica and failover_option(typed.last) == "force" then
        return lab.waiting("0s", "%s asks for votes.", replica)
      end
      if typed.last.reply == "OK" and typed.last.text:find "no%-failover" and typed.last.node ~= replica then
        return lab.miss("`CONFIG SET` changes only the node that gets it. Send it to %s, on port %d.", replica, replica.port)
      end
      return refused_failover(typed.last, replica)
    end,
    why = function(typed)
      if takeover_line(typed) then return "Every key is safe, but `TAKEOVER` was a needless risk. Two of three primaries could vote, so `FORCE` would have worked." end
      return ("%s was elected first, so %s returned as its replica. Otherwise %s would return as an empty primary, and %s would copy that and lose its keys.")
        :format(replica, primary, primary, replica)
    end,
  }
end

restore()
do -- Two of the three primaries crash at once.
  local a, replica_a = crash(pick(c:primaries()))
  local b, replica_b = crash(pick(c:primaries()))
  local witness = c:primaries()[1]
  wait "12s"

  local function is_refusal(text, node) return text:find(node.port .. ": Connection refused") end
  local survivors = #c:running()
  local function lists_processes(line) return select(2, line.output:gsub("%-server [%d.:]+ %[cluster%]", "")) == survivors end
  local function finds_no_process(line, node)
    return line.output == "" and (line.text:find "%f[%a]ps%f[%A]" or line.text:find "pgrep") and line.text:find(node.port, 1, true)
  end

  local PROVED = "Their own machine reports that neither runs. A timeout, or a firewall's refusal, would prove nothing."
  local confirmed, taker, is_diagnosed = {}, replica_a, false
  local function confirm(line, command)
    if lists_processes(command) then return true end
    for _, node in ipairs { a, b } do
      if is_refusal(line, node) then
        confirmed[node] = true
        return confirmed[a] and confirmed[b] or lab.progress("1 of 2 proved: %s is dead, because its own machine refused the connection. Now prove the same for %s.", node, node == a and b or a)
      end
    end
    return lab.miss("A silent node may still run. Connect to ports %d and %d, or list all processes with `ps`.", a.port, b.port)
  end

  -- Whether one of the first `count` lines shows that the primary has no process.
  local function shows_crash(typed, count, primary)
    for i = 1, count do
      local line = typed.lines[i]
      if lists_processes(line) or finds_no_process(line, primary) or is_refusal(line.output, primary) then return true end
    end
  end

  local function has_checked_first(typed)
    local last = takeover_line(typed)
    return not last or shows_crash(typed, last, typed.lines[last].node == replica_a and a or b)
  end

  goal {
    concealed = true, shows = "votes", keys = SHARD_KEYS,
    evidence = {
      { "`CLUSTERDOWN` again, and no failover. A restart would lose data, as before. Select a line that shows where the failover is stuck.",
        hints = { "An election needs the flag `fail`, and that needs reports from a majority of the primaries.",
          ("Run `%s`, and look for a suspicion that is not confirmed."):format(cli(witness, "cluster nodes")) },
        solution = cli(witness, "cluster nodes | grep fail"),
        check = function(line)
          if crashed[subject(line)] and line:find "fail" or line:find "slots_pfail:[1-9]" then
            is_diagnosed = true
            return true
          end
          return (line:find "refused" or line:find "state:fail") and lab.miss "That is the symptom. Read the flags in `CLUSTER NODES` of a running node."
        end,
        why = ("Found: %s and %s stay at `fail?`. %s alone is no majority, so it can neither confirm that nor elect a replica."):format(a, b, witness) },
      { ("A replica can take over without votes. But if %s and %s are only cut off, they may accept writes that are later lost. Prove that they are dead."):format(a, b),
        hints = { "`fail?` means only that a node is silent. Behind a partition, it could still accept writes.",
          ("Send `PING` to ports %d and %d. A machine refuses the connection if no process listens there."):format(a.port, b.port) },
        solution = function() return cli(confirmed[a] and b or a, "ping") end,
        check = confirm,
        why = PROVED },
    },
    ("Make the cluster serve all slots again, without losing a key. %s and %s have no data on their disks."):format(a, b),
    hints = { "One replica must take its primary's slots without an election. Then two of three primaries run, and can elect the other.",
      ("Send `CLUSTER FAILOVER TAKEOVER` to %s, on port %d."):format(replica_a, replica_a.port) },
    solution = cli(replica_a, "cluster failover takeover"),
    check = function(typed)
      if not has_checked_first(typed) then
        return lab.failed("That was unsafe: you took over before checking. If %s and %s still ran and reached each other, they would accept writes that are later lost.", a, b)
      end
      if takeover_line(typed) then taker = typed.lines[takeover_line(typed)].node end
      if #c:primaries() >= 3 then return serving() end
      if #c:primaries() == 2 then return lab.waiting("0s", "Two of three primaries run now. That is a majority, which can elect the other replica.") end
      local verdict = refused_failover(typed.last, replica_a)
      if verdict then return verdict end
      if failover_option(typed.last) == "force" then return lab.miss("`FORCE` replies OK, but it still needs two votes, and only %s can vote.", witness) end
      return is_diagnosed and shows_crash(typed, #typed.lines, a) and shows_crash(typed, #typed.lines, b) and lab.progress(PROVED)
    end,
    why = ("`TAKEOVER` takes a higher epoch without a vote. Higher epochs have now replaced both %s and %s, so they can safely restart.")
      :format(a, b),
  }
  takeaway { "Ask more than one node.", "Open slots and broken links show only on the nodes involved.", witness, replica_a, replica_b }
  takeaway { "Promote, then restart.", "A primary that returns empty erases the data of its replica.", a, replica_a }
  takeaway { "FORCE before TAKEOVER.", "TAKEOVER skips the vote. First confirm that the primary is down.", taker == replica_a and a or b, taker }
end
