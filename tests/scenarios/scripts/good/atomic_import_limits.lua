-- An atomic migration of Redis 8.6 meets maxmemory, ACLs and min-replicas-to-write. The outcomes are those of Redis 8.6.2.
profile "redis-8.6"
local c = cluster { primaries = 3, replicas = 1, node_timeout = "5s", formed = true }
local SLOT = 3300 -- of {b}, on n1
local replica = c:replicas_of(c.n3)[1]

local function import(node)
  node:call("CLUSTER", "MIGRATION", "IMPORT", SLOT, SLOT)
  wait "1s"
end

local function count(node) return node:call("CLUSTER", "COUNTKEYSINSLOT", SLOT) end

step "An import ignores maxmemory and ACLs"
c.n1:call "DEBUG POPULATE 100 {b} 1000"
c.n2:call "CONFIG SET maxmemory 1"
c.n2:call "ACL SETUSER default -set"
import(c.n2)
expect(c:owner(SLOT) == c.n2 and count(c.n2) == 100, "all keys have arrived")

step "Imported keys are not evicted, and a new replica hides them"
c.n2:call "DEBUG ASM-FAILPOINT migrate-main-channel handoff-prep"
c.n3:call "SET {a}own 1"
import(c.n3)
c.n3:call "CONFIG SET maxmemory-policy allkeys-lru maxmemory 1"
replica:restart { delete_data = true }
wait "8s"
expect(replica:call "INFO keyspace":find "keys=100," and replica:call "DBSIZE" == 0, "the replica has only the imported keys")
c.n3:call "CONFIG SET maxmemory 0"
c.n2:call 'DEBUG ASM-FAILPOINT "" ""'
wait "1s"
expect(count(c.n3) == 100 and count(replica) == 100, "the import completes with all keys")

step "A destination that refuses writes takes the slot without its keys"
local shop = c:client { rate = 100, keys = "{b}order:{1..20}", mix = { set = 1 } }
wait "200ms"
shop:stop()
c.n1:call "CONFIG SET min-replicas-to-write 2"
import(c.n1)
expect(c:owner(SLOT) == c.n1 and count(c.n1) == 0 and count(c.n3) == 0, "the keys are lost")
local ledger = shop:ledger()
expect(ledger.lost > 0 and ledger.by_window[10] == ledger.lost, "the ledger names the migration")

step "A destination whose last save has failed crashes"
c.n1:call "CONFIG SET min-replicas-to-write 0"
c.n1:call "SET {b}new 1"
c.n2:call 'CONFIG SET save "1000 1"'
c.n2:fill_disk()
c.n2:call "BGSAVE"
wait "1s"
import(c.n2)
expect(c.n2:call "PING" == nil and c:owner(SLOT) == c.n1 and count(c.n1) == 1, "the source keeps the slot")
