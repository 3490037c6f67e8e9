-- A rolling restart is killed after each of its commands in turn. The next one begins in the same instant, and goes on where it was: every node
-- restarts, at most one of them twice, no write is lost, and a shard never lacks two nodes.
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", formed = true, save = "", repl_diskless_sync_delay = 0 }
local shop = c:client { name = "shop", rate = 50, keys = "order:{1..1000000}", in_order = true }
local starts = 0
on("process_started", function() starts = starts + 1 end)
on("process_exited", function()
  for _, shard in ipairs { { c.n1, c.n5 }, { c.n2, c.n6 }, { c.n3, c.n4 } } do
    if shard[1]:status() ~= "running" and shard[2]:status() ~= "running" then expect(false, "%s and %s are down at once", shard[1], shard[2]) end
  end
end)
wait "3s"

local commands, done = 0, nil
while not done do
  starts = 0
  local why
  done, why = c:rolling_restart { dies_after = commands }
  if not done then
    if why ~= "the operator was killed" then expect(false, "after %d commands: %s", commands, why) end
    local again, trouble = c:rolling_restart()
    if not again then expect(false, "again, after %d commands: %s", commands, trouble) end
  end
  if starts < 6 or starts > 7 then expect(false, "killed after %d commands: %d starts", commands, starts) end
  commands = commands + 1
end
expect(commands > 60, "%d commands in all, and it was killed after each", commands - 1)
wait "3s"
shop:stop()
wait "3s"
expect(c:converged(), "all agree: %s", c:disagreement() or "yes")
local book = shop:ledger()
expect(shop.acked > 3000 and book.lost == 0, "%d of %d acknowledged writes are lost", book.lost, book.acked)
-- With a restart every 180 ms, an operation sometimes meets a node that is down at each of its attempts.
expect(shop.failed < shop.acked / 50, "%d operations failed", shop.failed)
expect(#c:primaries() == 3 and #c:replicas() == 3, "each shard has its two nodes")

step "A replica is waited for until the timeout if its primary has been replaced meanwhile"
shop:stop()
local replaced = cluster { prefix = "r", primaries = 3, replicas = 2, node_timeout = "1s", formed = true }
local rolling = replaced:rolling_restart { background = true }
wait "20ms"
replaced[1]:kill()
local finished, reason = rolling:wait "700s"
expect(not finished and reason:find("it now replicates another node", 1, true) ~= nil, "%s", reason)
