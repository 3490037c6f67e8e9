-- Timeouts, buffers and fail points of an atomic migration of Redis 8.6.
profile "redis-8.6"
local c = cluster { primaries = 3, replicas = 0, node_timeout = "120s", formed = true }
local source, destination = c.n1, c.n2
local id ---@type string

---@param node Node
---@return table<string, any>
local function task(node)
  local fields, named = node:call("CLUSTER", "MIGRATION", "STATUS", "ID", id)[1] or {}, {}
  for i = 1, #fields, 2 do named[fields[i]] = fields[i + 1] end
  return named
end

---@param node Node
---@param pattern string
local function expect_error(node, pattern)
  local error = task(node).last_error or ""
  expect(error:find(pattern), "last_error is '%s', expected '%s'", error, pattern)
end

---@param node Node
---@param name string
---@return number?
local function buffer(node, name) return tonumber(node:call "INFO memory":match("slot_migration_" .. name .. ":(%d+)")) end

-- Starts an import whose snapshot takes 0.1 s for each key of 1 MB.
---@param keys integer
local function import(keys)
  destination:call "CLUSTER MIGRATION CANCEL ALL"
  source:call "FLUSHALL" -- also cancels its task
  source:call("DEBUG", "POPULATE", keys, "{b}", 1000000)
  source:call "CONFIG SET rdb-key-save-delay 100000"
  wait "300ms"
  id = destination:call "CLUSTER MIGRATION IMPORT 3300 3300"
  wait "20ms"
end

---@param megabytes integer
local function write(megabytes)
  for _ = 1, megabytes * 10 do source:call("APPEND", "{b}log", ("x"):rep(100000)) end
end

step "A snapshot that exceeds the socket buffers times out"
source:call "CONFIG SET repl-timeout 2"
import(8)
destination:freeze()
wait "5s"
expect(task(source).state == "send-bulk-and-stream", "the child still writes")
wait "3s"
expect_error(source, "^RDB channel.*send%-bulk%-and%-stream")
destination:thaw()

step "The main channel times out although clients keep writing"
import(2)
destination:freeze()
write(5)
for _ = 1, 8 do
  source:call "INCR {b}counter"
  wait "500ms"
end
expect_error(source, "^Main channel %- Connection timeout")
source:call "CONFIG SET repl-timeout 60"
destination:thaw()

step "Changes beyond the destination's buffer wait at the source, up to its output limit"
destination:call "CONFIG SET replica-full-sync-buffer-limit 1mb"
source:call 'CONFIG SET client-output-buffer-limit "replica 4mb 0 0"'
import(8)
write(8)
expect(buffer(destination, "input_buffer") == 2 << 20 and buffer(source, "output_buffer") > 1000000, "both sides buffer")
write(3)
expect_error(source, "disconnected")
wait "50ms"
expect(buffer(destination, "input_buffer") == 0 and buffer(destination, "input_buffer_peak") >= 2 << 20, "the peak stays")
destination:call "CONFIG SET replica-full-sync-buffer-limit 0"

step "A write pause timeout of 0 prevents the handoff"
source:call "CONFIG SET cluster-slot-migration-write-pause-timeout 0"
import(0)
expect_error(source, "^Server paused timeout %(state: handoff")
source:call "CONFIG SET cluster-slot-migration-write-pause-timeout 10000"

step "Each fail point fails the task in its state"
destination:call "CONFIG SET key-load-delay 10000"
source:call "CONFIG SET cluster-slot-migration-handoff-max-lag-bytes 1000"
for channel, states in pairs {
  ["import-main"] = "connecting auth-reply handshake-reply syncslots-reply accumulate-buffer streaming-buffer wait-stream-eof",
  ["import-rdb"] = "connecting auth-reply rdbchannel-reply rdbchannel-transfer",
  ["migrate-main"] = "wait-rdbchannel send-bulk-and-stream send-stream handoff",
  ["migrate-rdb"] = "wait-bgsave-start send-bulk-and-stream",
} do
  local node = channel:find "^import" and destination or source
  for state in states:gmatch "%S+" do
    node:call("DEBUG", "ASM-FAILPOINT", channel .. "-channel", state)
    import(1)
    write(1)
    for _ = 1, 20 do
      source:call "INCR {b}counter"
      wait "50ms"
      if (task(node).last_error or "") ~= "" then break end
    end
    expect_error(node, "state: " .. state:gsub("%-", "%%-"))
    destination:call "CLUSTER MIGRATION CANCEL ALL"
  end
  node:call 'DEBUG ASM-FAILPOINT "" ""'
end

step "A source that is not ready is asked again; the destination serves clients while it applies its buffer"
source:call "DEBUG ASM-FAILPOINT migrate-main-channel none"
import(3)
expect(task(destination).state == "send-syncslots" and not task(source).state, "the source has no task")
source:call 'DEBUG ASM-FAILPOINT "" ""'
for _ = 1, 120 do
  if not task(source).state then wait "10ms" end
end
write(3)
wait "400ms"
expect(task(destination).state == "streaming-buffer", "it replies between two batches")
write(1)
wait "3s"
expect(task(destination).state == "completed" and task(destination).retries == 0, "the first attempt succeeds")
expect(destination:call "STRLEN {b}log" == 4000000, "each change is applied once")
