-- Valkey 9.1; --set careful=true avoids it: docs/reference/known-defects.md#unsynced-promotion
title "A manual failover promotes a replica without data"

local c = cluster { primaries = 3, replicas = 1, node_timeout = "5s", formed = true, appendonly = true, repl_diskless_sync_delay = 5 }
local newcomer = c:replicas_of(c.n2)[1]
c.n1:call "SET bar 1"
wait "2s"
c.n1:restart()
wait "2500ms"
expect(c.n1:call "DBSIZE" == 1, "the key survives the restart")
newcomer:call("CLUSTER", "REPLICATE", c.n1:id())
wait "500ms"
if setting("careful", false) then wait_until(function() return newcomer:call("INFO replication"):find "link_status:up" end, "20s") end
newcomer:failover()
wait "12s"
report("shard emptied", c.n1:primary() == newcomer and c.n1:call "DBSIZE" == 0 and 1 or 0)
