-- All versions; --set careful=true avoids it: docs/reference/known-defects.md#stale-vote
title "A failover takes back a migrated slot, without its keys"

local KEY = "{5L5}order" -- in slot 2, which moves last
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", formed = true, repl_diskless_sync_delay = 0 }
wait "1s"
expect(c.n1:call("SET", KEY, "paid"), "the key is stored")
c.n5:kill() -- the replica of the source
wait "1s"
expect(c:reshard { slots = 3, from = c.n1, to = c.n2 }, "the reshard succeeds")
wait "1s"
cut(c.n5, { c.n2, c.n4, c.n6 })
c.n5:restart()
wait "4s"
expect(c.n2:call "DBSIZE" == 1 and c.n6:call "DBSIZE" == 1, "the target and its replica have the key")
local is_agreed = c:check()
if setting("careful", false) then
  heal()
  wait "5s"
  expect(c:check(), "the nodes agree")
end
for _ = 1, 2 do -- a replica of Valkey learns of slots 0 and 1 only when its first request is refused
  if c.n5:role() == "replica" then c.n5:failover() end
  wait "1s"
end
heal()
wait "6s"
local owner = c.n3:owner(2)
report("key lost", 1 - owner:call "DBSIZE")
expect(owner == c.n2 or not is_agreed, "the check has warned of any loss")
