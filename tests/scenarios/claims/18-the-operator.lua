-- What lesson 18 says.
local starts, crashes, wins = all "process_started", all "process_exited", all "election_won"
local replies, copies = all "request_ended", all "repl_synced"

local function keys_on(node) return node:call "DBSIZE" or 0 end

claim("The replica *%s* crashes, and leaves *%s* without a copy.", function(replica, primary)
  return replica:status() == "dead" and find("n3"):sees(replica).follows == primary and #the_cluster:replicas_of(primary) == 0
end)
claim("it copies the keys from its primary.", function()
  return starts[#starts].node == find "n4" and copies[#copies].full and keys_on(find "n4") == 2
end)
claim("restarts it before any failover.", function()
  local before = #copies
  wait_until(function() return #copies > before end, "30s")
  return #wins == 0 and keys_on(find "n4") == 0
end)
local crash -- of n1, before the question
claim("may still be waiting for its votes.", function()
  local node = find "n4"
  wait_until(function() return node:role() == "primary" end, "20s")
  crash = crashes[#crashes]
  wait "1ms"
  return wins[#wins].node == node and keys_on(node) == 0
end)
claim("restart *n1* after the election.", function()
  return starts[#starts].time >= wins[#wins].time and keys_on(find "n1") == 2 and keys_on(find "n4") == 2
end)
claim("We rewind: *%s* crashes, and *%s* is silent too.", function(crashed, stalled)
  wait "400ms"
  return replies[#replies].to == crashed and replies[#replies].reply == "connection refused" and stalled:status() == "frozen"
end)
claim("This replica holds the last copy", function() return wins[#wins].node == find "n4" and keys_on(find "n4") == 2 end)
claim("*%s* replies to us, and still claims that role.", function(old)
  return old:owner(0) == old and find("n2"):owner(0) == find "n4" and find("n3"):owner(0) == find "n4"
end)

answer("What does *n4* do?", function()
  for _, e in ipairs(copies) do
    if e.time > crash.time then return e.node == find "n4" and e.primary == crash.node and e.full and "It copies n1" end
  end
end)
