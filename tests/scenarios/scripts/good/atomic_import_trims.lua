-- How Redis 8.6 deletes the keys of migrated slots.
profile "redis-8.6"
local c = cluster { primaries = 3, replicas = 1, node_timeout = "60s", formed = true }
local source, replica = c.n1, c:replicas_of(c.n1)[1]

---@param node Node
local function import(node)
  node:call "CLUSTER MIGRATION IMPORT 3300 3300"
  wait "500ms"
end

-- A field of INFO or CLUSTER INFO; "db0:keys" includes hidden keys.
---@param node Node
---@param name string
---@return number
local function field(node, name) return tonumber((node:call "INFO" .. node:call "CLUSTER INFO"):match(name .. "[:=](%d+)")) or 0 end

for i = 1, 500 do source:call("SET", "{b}" .. i, i) end

step "A background trim counts as lazy free"
import(c.n2)
expect(field(source, "lazyfreed_objects") == 500 and field(replica, "lazyfreed_objects") == 500, "both free all keys")
source:call "CONFIG RESETSTAT"
expect(field(source, "lazyfreed_objects") == 0 and field(source, "trim_started") == 0, "no active trim ran")
import(source)

step "A tracking client causes an active trim, which a pause suspends"
local cache = source:connect()
cache:call "HELLO 3"
cache:call "CLIENT TRACKING ON"
cache:call "GET {b}500"
source:call "DEBUG ASM-TRIM-METHOD default 1000"
import(c.n2)
source:call "CLIENT PAUSE 1000 WRITE"
local trimmed = field(source, "job_trimmed")
wait "900ms"
expect(trimmed > 0 and field(source, "db0:keys") == 500 - trimmed and source:call "DBSIZE" == 0, "the other keys are hidden")
expect(field(source, "tracking_total_keys") == 1, "the cached key is still there")
wait "3s"
expect(field(source, "job_trimmed") == 500 and field(source, "trim_completed") == 1, "the trim completes")
expect(field(source, "tracking_total_keys") == 0, "the cached key is invalidated")
cache:close()
import(source)

step "An import of the same slots waits for the trim, at a primary and at its replica"
source:call "DEBUG ASM-TRIM-METHOD active -1"
replica:call "DEBUG ASM-TRIM-METHOD active -1"
import(c.n2)
c.n2:call "DEL {b}1"
import(source)
expect(c:owner(3300) == c.n2, "the import waits")
source:call "DEBUG ASM-TRIM-METHOD default"
wait "1s"
expect(source:call "DBSIZE" == 499 and field(replica, "db0:keys") == 500, "the replica waits")
replica:call "DEBUG ASM-TRIM-METHOD default"
wait "1s"
expect(replica:call "DEBUG DIGEST" == source:call "DEBUG DIGEST", "the replica has caught up")

step "The append-only file trims a slot that the node owns again"
source:call "CONFIG SET appendonly yes"
wait "1s"
import(c.n2)
c.n2:call "DEL {b}2"
import(source)
source:call "DEBUG LOADAOF"
expect(source:call "DBSIZE" == 498, "the deleted key does not return")

step "A snapshot omits keys that await a trim, and loading it cancels the trim"
source:call "DEBUG ASM-TRIM-METHOD active -1"
replica:call "DEBUG ASM-TRIM-METHOD active -1"
import(c.n2)
expect(field(source, "db0:keys") == 498, "the keys are still there")
source:call "DEBUG RELOAD"
expect(field(source, "db0:keys") == 0 and field(source, "trim_cancelled") == 1, "no key was saved")

step "A replica's trim does not delete keys that return by MIGRATE"
source:call("CLUSTER", "SETSLOT", 3300, "IMPORTING", c.n2:call "CLUSTER MYID")
source:call("RESTORE-ASKING", "{b}3", 0, (c.n2:call "DUMP {b}3"))
wait "100ms"
replica:call "DEBUG ASM-TRIM-METHOD default"
wait "1s"
expect(field(replica, "db0:keys") == 1 and field(replica, "trim_running") == 0, "only the new key is left")

step "One write above the output limit causes a full synchronization, which cancels the trim"
replica:call "DEBUG ASM-TRIM-METHOD active -1"
source:call "TRIMSLOTS RANGES 1 16000 16000"
source:call 'CONFIG SET client-output-buffer-limit "replica 1024 0 0" repl-diskless-sync-delay 0'
source:call("SET", "{f}large", ("x"):rep(2000000))
wait "3s"
expect(field(source, "sync_full") == 1 and field(replica, "trim_cancelled") == 1, "the replica has synchronized")
