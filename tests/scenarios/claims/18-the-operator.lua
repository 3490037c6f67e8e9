-- What lesson 18 says.
local starts, crashes, cuts, wins = all "process_started", all "process_exited", all "net_rule_added", all "election_won"
local replies, copies = all "request_ended", all "repl_synced"

local function keys_on(node) return node:call "DBSIZE" or 0 end

local function count_since(list, time)
  local count = 0
  for _, e in ipairs(list) do count = count + (e.time >= time and 1 or 0) end
  return count
end

local function reports_five()
  local silent = 0
  for _, each in ipairs(the_cluster.nodes) do silent = silent + (find("n1"):sees(each).pfail and 1 or 0) end
  return silent == 5
end

claim("The replica *%s* crashes, and leaves *%s* without a copy.", function(replica, primary)
  return replica:status() == "dead" and find("n3"):sees(replica).follows == primary and #the_cluster:replicas_of(primary) == 0
end)
claim("It restarts *%s*, and asks again.", function(node)
  wait "100ms"
  return count_since(starts, crashes[1].time) == 1 and starts[#starts].node == node and node == crashes[1].node
end)
claim("But suppose that *n1* is only cut off.", function()
  -- The next beat begins at the same instant, and restarts nodes.
  return #cuts == 1 and count_since(crashes, cuts[1].time) == count_since(crashes, now()) and reports_five()
    and wins[#wins].node == find "n4"
end)
claim("It restarts five healthy nodes.", function()
  wait "150ms"
  return count_since(starts, cuts[1].time) == 5
end)
claim("*n1* copies its successor, the empty *n4*.", function()
  local old = find "n1"
  local before = keys_on(old)
  wait_until(function() return old:role() == "replica" and old:replication() == "connected" end, "60s")
  return before == 2 and keys_on(old) == 0
end)
claim("and *%s* is promoted with no keys.", function(node)
  wait_until(function() return find "n4":role() == "primary" end, "10s")
  wait "1ms"
  return wins[#wins].node == node and keys_on(node) == 0
end)
claim("After the election, the same restart is harmless:", function()
  return starts[#starts].time >= wins[#wins].time and keys_on(find "n1") == 2 and keys_on(find "n4") == 2
end)
claim("Another day, *%s* refuses the connection", function(crashed)
  wait "50ms"
  return replies[#replies].to == crashed and replies[#replies].reply == "connection refused"
end)
claim("Its replica *%s* accepts the connection, but doesn't reply.", function(node)
  wait "400ms"
  return node:status() == "frozen" and replies[#replies].to ~= node
end)
claim("but this one holds the last copy.", function() return wins[#wins].node == find "n6" and keys_on(find "n6") == 2 end)

answer("What will *n1* report in the end?", function() return reports_five() and "Five PFAIL" end)
answer("What does *n4* do?", function()
  local crash = crashes[#crashes]
  for _, e in ipairs(copies) do
    if e.time > crash.time then return e.node == find "n4" and e.primary == crash.node and e.full and "It copies n1" end
  end
end)
