-- A replica of Valkey that is detached during an import deletes the imported keys in its append-only file too (protocol.md §13.6).
profile "valkey-9.1"
local c = cluster { primaries = 3, replicas = 1, formed = true, conf = "appendonly yes" }
local source, replica = c.n3, c.n5
local target = assert(replica:primary())
source:call "SET {6ZJ}key value" -- slot 16383
source:call "DEBUG SLOTMIGRATION PREVENT-PAUSE 1"
source:call("CLUSTER MIGRATESLOTS SLOTSRANGE 16383 16383 NODE " .. target:call "CLUSTER MYID")
wait "2s"
expect(replica:call "CLUSTER COUNTKEYSINSLOT 16383" == 1, "the replica has imported the key")
expect(replica:call "CLUSTER REPLICATE NO ONE" == "OK", "it is detached")
wait "1s"
expect(replica:call "CLUSTER COUNTKEYSINSLOT 16383" == 0, "it has deleted the key")
expect(source:call "GET {6ZJ}key" == "value", "the source still serves it")
expect(replica:call "DEBUG LOADAOF" == "OK" and replica:call "CLUSTER COUNTKEYSINSLOT 16383" == 0, "the key does not return")
