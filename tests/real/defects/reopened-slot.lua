-- Redis 7.0: tests/search/causes.txt
title "A restart with old copies of migrated keys reopens their slot"

local KEY, SLOT = "{b}1", 3300
local c = cluster { primaries = 3, replicas = 1, node_timeout = "3s", formed = true, appendonly = true, appendfsync = "always" }
local promoted = c:replicas_of(c.n1)[1]
c.n1:call("SET", KEY, "open")
c.n2:setslot(SLOT, "importing", c.n1)
c.n1:setslot(SLOT, "migrating", c.n2)
wait "1s"
cut(c.n1, promoted) -- the replica learns the new owner, but keeps the key
expect(c.n1:migrate(c.n2, KEY) == "OK" and c.n2:setslot(SLOT, "node", c.n2), "the slot moves")
c.n2:call("SET", KEY, "paid")
expect(wait_until(function() return promoted:owner(SLOT) == c.n2 end, "10s"), "the replica learns the new owner")
c.n1:kill()
expect(wait_until(function() return promoted:role() == "primary" end, "30s"), "the replica replaces n1")
heal()
c.n1:restart()
wait "2s"
promoted:restart()
wait "8s"
report("reopened slot", promoted:nodes():find("[" .. SLOT .. "-<-", 1, true) and 1 or 0)

-- The repair
local connection = promoted:connect()
connection:call "ASKING"
connection:call("DEL", KEY) -- or the next restart opens the slot again
promoted:setslot(SLOT, "stable")
promoted:restart()
wait "3s"
expect(c:check() and c.n2:call("GET", KEY) == "paid", "the slot stays closed, and has the new value")
