-- This module waits until a cluster has recovered from an interrupted operation as far as it will, and reports what is left.
-- sim/analysis/drill/drill_during.c reads the reports.
local core = require "core"
local duration, tables = require "base.duration", require "base.tables"
local registry = require "hosts.registry"
local drill, keyslot, narration = require "drill", require "keyslot", require "narration"

local outcome = {}
local POLL_INTERVAL, OUTAGE_MAX, DURATION_MAX = duration.SECOND // 5, 60 * duration.SECOND, 7200 * duration.SECOND
local SLOT_COUNT = 16384

-- The hosts are read anew each time, because an operation adds and removes nodes.
local function cluster_hosts()
  local hosts, has_others = core.drilled()
  return has_others and hosts or nil
end

---Counts the keys that are lost. Those on the disk of the node `replaced` count too, because it discards them when it returns.
---@param replaced Node?
---@return integer
function outcome.lost_keys(replaced)
  local lost = 0
  for _, row in ipairs(core.damage(cluster_hosts())) do
    lost = lost + row.lost + (registry.by_host[row.host] == replaced and row.at_risk or 0)
  end
  return lost
end

-- Returns whether requests fail, whether all nodes have noticed the crash, and the cause if all slots have a working owner.
local function inspect(is_over)
  local hosts = cluster_hosts()
  local is_down = core.served(hosts) < SLOT_COUNT
  local has_settled = select(3, core.missing(hosts))
  local refusal = not is_down and is_over and has_settled and drill.find_refusals(hosts)[1] or nil
  return is_down or refusal ~= nil, has_settled, refusal
end

-- Returns the longest outage, and its cause if the cluster stays down. After a minute without service, a branch of the run decides whether
-- waiting longer would help, as it does with a long node timeout.
local function await_recovery(is_over)
  local start, longest, down_since, next_check = core.now(), 0, nil, 0
  while true do
    core.sleep(POLL_INTERVAL)
    local now = core.now()
    local is_down, has_settled, refusal = inspect(is_over())
    local is_late = now - start >= DURATION_MAX
    if not is_down then
      down_since = nil
      if is_late or is_over() and has_settled then return longest end
    else
      if not down_since then down_since, next_check = now - POLL_INTERVAL, now + OUTAGE_MAX end
      longest = math.max(longest, now - down_since)
      if is_late or now >= next_check and is_over() then
        if is_late or registry.first_cluster:explain { repairs = false }.outlook ~= "recovers" then
          return longest, refusal or core.reasons(cluster_hosts())[1] or { id = "unknown", text = "The cause is unknown." }
        end
        next_check = now + OUTAGE_MAX
      end
    end
  end
end

-- Returns how many writes since `start` are lost, and how many of the last ones before the crash, as drill.lua counts them. The writes
-- of an open slot are left out, because closing the slot makes its keys visible again.
local function count_writes(start, open_slots)
  local cluster, lost, last = registry.first_cluster, 0, 0
  for _, write in ipairs(cluster:ledger().writes) do
    local slot = keyslot.slot_of(write.key)
    if write.window == 1 then last = last + 1
    elseif duration.to_ns(write.acked, "acked") >= start and cluster:owner(slot) and not tables.index_of(open_slots, slot) then lost = lost + 1 end
  end
  return lost, last
end

-- Reports the least harmful repair that has worked in a branch of this run, and returns the number of keys that it loses.
local function report_repair()
  local tested = tables.filter(registry.first_cluster:explain().repairs, function(each) return each.tested end)
  local repair = tables.find(tested, function(each) return not each.loss end) or tested[1]
  if not repair then return 0 end
  narration.report("repair", ((repair.title .. "." .. (repair.loss and " " .. repair.loss or "")):gsub("[*`]", "")))
  return repair.lost_keys
end

---Waits until `is_over` returns true and the cluster has recovered or stays down, and reports its state. Returns whether it has survived.
---@param before { time: integer, lost_keys: integer } the state when the first operation began
---@param is_over fun(): boolean
---@param victim Node?
---@return boolean
function outcome.assess(before, is_over, victim)
  local longest, cause = await_recovery(is_over)
  core.sleep(duration.SECOND) -- lets the requests in flight end
  local _, open_slots = core.damage(cluster_hosts())
  local writes, last_writes = count_writes(before.time, open_slots)
  local keys = math.max(outcome.lost_keys(not cause and victim or nil) - before.lost_keys - last_writes, 0)
  narration.report("without service", duration.from_ns(longest))
  narration.report("back", cause and "no" or "yes")
  if cause then
    narration.report("cause id", cause.id)
    narration.report("cause", cause.text)
  end
  if cause or open_slots[1] then keys = math.max(keys, report_repair() - last_writes) end
  narration.report("keys lost", keys)
  narration.report("writes lost", writes)
  narration.report("last writes lost", last_writes)
  narration.report("open slots", #open_slots)
  return not cause and keys + writes == 0
end

return outcome
