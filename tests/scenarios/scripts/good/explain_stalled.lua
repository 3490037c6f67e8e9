-- After a partition heals, c:explain() says "healthy" only if the replica acknowledges a new write.
local c = cluster { primaries = 3, replicas = 1, node_timeout = "2s", formed = true }
local primary = c:owner(0)
local replica = c:replicas_of(primary)[1]

-- A replica sends an acknowledgement every second. After it has reconnected, the last entry is its current connection.
local function write_is_acknowledged()
  primary:call "INCR {06S}"
  local written = tonumber(primary:call("INFO replication"):match "master_repl_offset:(%d+)")
  wait "1200ms"
  return tonumber(primary:call("INFO replication"):match ".*,offset=(%d+)" or 0) >= written
end

local function names_replica(diagnosis)
  for _, cause in ipairs(diagnosis.causes) do
    if cause.id == "replica-syncing" and cause.nodes[1] == replica then return true end
  end
  return false
end

local stalls = 0
for _, length in ipairs { "2s", "4s", "8s", "15s", "30s", "55s" } do
  for _, writes in ipairs { true, false } do
    wait "3s"
    local fault = isolate { replica }
    if writes then primary:call "INCR {06S}" end
    wait(length)
    fault:heal()
    local healed, diagnosis = now(), nil
    repeat
      diagnosis = c:explain { repairs = false }
      local is_acknowledged = write_is_acknowledged()
      stalls = stalls + (is_acknowledged and 0 or 1)
      expect(is_acknowledged or names_replica(diagnosis), "a stall after %s has its cause: %s", length, diagnosis)
      expect(not diagnosis.needs_repair, "it needs no repair: %s", diagnosis)
    until is_acknowledged or now() - healed > duration "60s"
    wait_until(function() return c:explain({ repairs = false }).healthy end, "5s")
  end
end
expect(stalls > 30, "replication stalled in %d samples", stalls)

-- The time of a repair includes the stall, even if that is much longer than the node timeout.
for _, node in ipairs { primary, replica } do
  node:call "CONFIG SET repl-timeout 600"
end
local fault = isolate { replica }
primary:call "INCR {06S}"
wait "55s"
local repair = c:explain().repairs[1]
fault:heal()
local took = wait_until(write_is_acknowledged, "120s")
expect(took > duration "45s", "the link stalled for %s", took)
expect(repair.takes > took - "3s" and repair.takes < took + "3s", "the repair takes %s, not %s", took, repair.takes)
