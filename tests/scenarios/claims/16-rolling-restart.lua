-- What lesson 16 says.
local started, exited, elections = all "process_started", all "process_exited", all "election_started"
local replies, copies, conditions = all "request_ended", all "repl_synced", all "server_condition"
local delays = all "msg_fault"

local function last_of(list, name)
  for i = #list, 1, -1 do
    if list[i].node == find(name) then return list[i] end
  end
end
local function is_whole(client) return find(client):ledger().lost == 0 end

claim("*%s* finds its slots there, so it is still the primary, and *%s* copies whatever it has.", function(primary, replica)
  return primary:conf():find "myself,master[^\n]* 0%-5460" and replica:primary() == primary and replica:call "DBSIZE" > 0
end)
claim("Even with persistence, a restarted primary refuses requests", function()
  wait "800ms"
  return find "n1":call "DBSIZE" > 0 and find "n1":state() == "fail"
end)
claim("waits until it has caught up", function()
  wait "123ms"
  return find "n4":offset() == find "n1":offset()
end)
claim("Only then does *%s* ask for votes.", function(node)
  wait_until(function() return node:role() == "primary" end, "5s")
  return node == elections[#elections].node and now() - elections[#elections].time < duration "500ms"
end)
claim("so the voters agree without FAIL", function()
  wait_until(function() return find "n4":role() == "primary" end, "5s")
  return find "n4":role() == "primary" and not find "n2":call "CLUSTER NODES":find "fail"
end)
claim("we delay that copy by 140 ms", function()
  wait "40ms"
  return find "n4":offset() < find "n1":offset() and #delays == 1 and delays[1].delay == duration "140ms"
end)
claim("in case more replicas want to share it", function() return find "n1":call "CONFIG GET repl-diskless-sync-delay"[2] == "5" end)
claim("The copy starts after 5 s", function()
  return last_of(copies, "n4").full and last_of(copies, "n4").time > last_of(started, "n4").time + "4s" and find "n4":replication() == "connected"
end)
claim("Only now does *n1* restart, as a replica", function() return find "n1":conf():find "myself,slave" end)
claim("Repeat our steps for each shard to avoid both.", function()
  local loop, file, careful = find "loop", find "file", find "careful"
  local early = 0   -- the client wrote 30 keys before the first restart
  for _, write in ipairs(loop:ledger().writes) do early = early + (tonumber(write.key:match "%d+$") <= 30 and 1 or 0) end
  return early == 30 and file.failed > 0 and is_whole "file" and is_whole "careful" and careful.failed == 0
end)

answer("Which node then copies the other?", function()
  local restart = exited[1].time
  for _, e in ipairs(copies) do
    if e.time > restart then return e.node == find "n4" and e.full and e.offset < 100 and e.primary == exited[1].node and "n4 copies n1" end
  end
end)
answer("long before it has its copy?", function()
  local restart, changes = last_of(started, "n5").time, {}
  for _, e in ipairs(conditions) do
    if e.node == find "n2" and e.time > restart then changes[#changes + 1] = e.time end
  end
  return #changes == 2 and about(changes[2] - changes[1]) == "5 seconds" and elections[#elections].time < restart and "It times out"
end)
answer("What becomes of it?", function()
  for _, e in ipairs(replies) do
    if e.time > last_of(elections, "n4").time then return e.to == find "n1" and e.reply:find "MOVED" and "It is redirected" end
  end
end)
