-- What lesson 16 says.
local started, exited, failed, elections = all "process_started", all "process_exited", all "failed", all "election_started"

local function last_of(list, name)
  for i = #list, 1, -1 do
    if list[i].node == find(name) then return list[i] end
  end
end
local function is_whole(client) return find(client):ledger().lost == 0 end

claim("*%s* is back long before the node timeout, so it is still the primary.", function(node)
  return node == find "n1" and node:role() == "primary" and #failed == 0
    and last_of(started, "n1").time - last_of(exited, "n1").time < duration "1s"
end)
claim("*%s* has loaded the cart from its file.", function(node)
  return node == find "n1" and node:call "DBSIZE" > 0 and node:state() == "fail"
end)
claim("*%s* is a replica now, so it can restart as safely as *%s* did.", function(replica, primary) return replica:primary() == primary end)
claim("Simple restarts lose %s of %s writes. Persistence still fails %s. With manual failovers", function(lost, acknowledged, errors)
  local loop, file, careful = find "loop", find "file", find "careful"
  return lost > 0 and lost == loop:ledger().lost and acknowledged == loop.acked
    and errors == file.failed and errors > 0 and is_whole "file" and is_whole "careful" and careful.failed == 0
end)

claim("The shop asks for the cart. It gets no error", function() return find "n1":call "DBSIZE" + find "n4":call "DBSIZE" == 0 end)

answer("What happens to Mia's cart?", function() return find "n1":call "DBSIZE" == 0 and find "n4":primary() == find "n1" and "Both copies are lost" end)
answer("How long does it wait?", function()
  local waited = now() - last_of(elections, "n4").time
  return waited > duration "1ms" and waited < duration "500ms" and "Milliseconds"
end)
