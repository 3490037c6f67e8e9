-- The expiry cycle, and the order of keys in a slot (protocol.md §10.1, §11.1).
local c = cluster { primaries = 3, node_timeout = "2s" }
c:create()
wait "2s"
for _, k in ipairs { "a", "b", "c" } do c.n1:call("SET", "{06S}" .. k, "1") end
local keys = table.concat(c.n1:call("CLUSTER", "GETKEYSINSLOT", "0", "2"), " ")
expect(keys == "{06S}c {06S}b", "the newest first, not %s", keys)

-- Many keys that end together are gone within half a second ...
c.n1:call("EVAL", "local now = redis.call('TIME')[1] for i = 1, 20000 do redis.call('SET', '{06S}' .. i, 1, 'EXAT', now + 3) end", "1", "{06S}")
expect(c.n1:call "DBSIZE" == 20003, "there they are")
local gone = wait_until(function() return c.n1:call "DBSIZE" == 3 end, "10s")
expect(gone and gone < "3600ms", "all are deleted after %s", gone or "more than 10 s")

-- ... a few among many others are hidden at once and deleted later: the cycle stops when a tenth of what it sees or less has expired.
c.n1:call("EVAL", "for i = 1, 2000 do redis.call('SET', '{06S}' .. i, 1, 'EX', 1000) end", "1", "{06S}")
for i = 1, 20 do c.n1:call("SET", "{06S}short" .. i, "1", "PX", "200") end
wait "400ms"
expect(c.n1:call("GET", "{06S}short1") == nil, "it is hidden")
expect(c.n1:call "DBSIZE" > 2003, "some are still there")
expect(wait_until(function() return c.n1:call "DBSIZE" == 2003 end, "60s"), "in the end all are deleted")
