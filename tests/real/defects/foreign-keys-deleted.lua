-- Redis 8.6: docs/reference/known-defects.md#dropped-import
title "A promoted replica deletes imported keys at its restart"

local KEY = "{b}1" -- in slot 3300
local c = cluster { primaries = 3, replicas = 1, node_timeout = "5s", formed = true, appendonly = true, appendfsync = "always",
  repl_diskless_sync_delay = 0 }
local promoted = c:replicas_of(c.n2)[1]
c.n1:call("SET", KEY, 1)
wait "500ms"
c.n2:setslot(3300, "importing", c.n1)
c.n1:setslot(3300, "migrating", c.n2)
expect(c.n1:migrate(c.n2, KEY) == "OK", "the key moves")
promoted:failover()
expect(wait_until(function() return c.n2:primary() == promoted end, "10s"), "the failover succeeds")
wait "1s"
if setting("careful", false) then
  promoted:setslot(3300, "importing", c.n1)
  wait "500ms"
end
promoted:restart()
wait "5s"
promoted:setslot(3300, "importing", c.n1) -- or the key would be hidden
local client = promoted:connect()
client:call "ASKING"
report("key lost", client:call("EXISTS", KEY) == 0 and 1 or 0)
