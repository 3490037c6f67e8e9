-- The kinds of fault of `serve --chaos`, by their names in --faults (docs/reference/slotscope-command.md).
local core = require "core"
local duration, tables = require "base.duration", require "base.tables"
local faults, task = require "faults", require "control.chaos_task"
local health, operations = require "control.health", require "control.operations"
local selection, client_faults = require "control.selection", require "control.client_faults"
local MS, SECOND = duration.MILLISECOND, duration.SECOND
local announce, await, hold = task.announce, task.await, task.hold

---@class ChaosFault
---@field node Node the primary of the slot
---@field slot integer
---@field shards integer
---@field timeout integer the node timeout in ns
---@field draw fun(most: integer): integer
---@field access? "any"|"write"|"revisit" how real clients are known to use the shard, if the fault was aimed
---@field entry Node the node of REDIS_URL

---@class ChaosKind
---@field inject fun(fault: ChaosFault): false? returns when it has undone what it did; false if it broke off
---@field obstacle? fun(fault: ChaosFault): string? why it is not possible
---@field substitute? string what a bare --chaos injects in that case
---@field interrupts? boolean clients have to find another primary
---@field prefers? "write"|"revisit" it is aimed at a slot with this kind of access, if there is one
---@field needs_used_slot? boolean clients notice it only if they use its very slot, so even a bare --chaos aims it
---@field rank? integer with --faults, the first round begins with the lowest

---@type table<string, ChaosKind>
local kinds = {}
local RESHARD_SLOTS, RESHARD_PAUSE = 200, 100 * MS
-- The longest that a reshard keeps a slot open for a client, by how clients have used that slot.
local OPEN_TIMEOUTS = { revisit = 5 * SECOND, any = 2 * SECOND }
local OPEN_AFTER_ASK = 500 * MS -- a client must not succeed merely because the slot closes while it is being redirected
local REPLACEMENTS_MAX = 1000 -- each replacement of a node uses up a host and a port
local replacements = 0

local function target(fault)
  if not selection.in_cluster(fault.node) then return fault.node.name end
  return ("%s (the primary of slot %d)"):format(fault.node.name, fault.slot)
end

local function heal(rule)
  if not faults.is_healed(rule) then rule:heal() end
end

-- Faults that end in an automatic failover --

local function no_replica(fault)
  if not selection.in_cluster(fault.node) then return fault.node.name .. " runs without cluster mode" end
  return not operations.successor(fault.node) and fault.node.name .. " has no replica" or nil
end

local function no_election(fault)
  return no_replica(fault) or fault.shards < 3 and "a failover needs three shards" or nil
end

local function await_takeover(fault)
  return await(function() return selection.owner(fault.slot) ~= fault.node end, 10 * fault.timeout + 10 * SECOND)
end

local function await_agreement(fault) await(function() return not health.problem() end, fault.timeout + 5 * SECOND) end

-- Restarts the crashed primary, but only after its replica has taken over. Otherwise it would return without data and empty that
-- replica.
local function start_again(fault)
  await_agreement(fault)
  if fault.node:status() ~= "dead" then return end
  announce("start %s again", fault.node.name)
  fault.node:restart()
end

local function crash(method, words)
  return function(fault)
    announce("%s %s", words, target(fault))
    fault.node[method](fault.node)
    await_takeover(fault)
    start_again(fault)
  end
end
kinds.kill = { inject = crash("kill", "kill"), obstacle = no_election, interrupts = true, substitute = "freeze", rank = 1 }
kinds.power = { inject = crash("power_off", "power off"), obstacle = no_election, interrupts = true, substitute = "freeze" }

kinds.partition = { obstacle = no_election, interrupts = true, prefers = "write", rank = 2, inject = function(fault)
  announce("cut %s off from the other nodes; clients still reach it", target(fault))
  local partition = faults.cut(fault.node, selection.nodes(function(node) return node ~= fault.node end))
  await_takeover(fault)
  hold(fault.timeout // 4)
  announce("end the partition")
  heal(partition)
end }

-- The fault "lag" loses acknowledged writes: it cuts a primary off from its replicas, and then kills it. With a mere delay, the writes would arrive before the failover.
kinds.lag = { obstacle = no_election, interrupts = true, prefers = "write", rank = 2, inject = function(fault)
  announce("stall the replication of %s for 1 s, and then kill it", target(fault))
  local stall = faults.cut(fault.node, selection.replicas_of(fault.node))
  hold(SECOND)
  if task.is_stopped or not selection.is_running(fault.node) then
    heal(stall)
    return false
  end
  fault.node:kill()
  await_takeover(fault)
  heal(stall)
  start_again(fault)
end }

local function no_replacement(fault)
  return no_election(fault) or replacements == REPLACEMENTS_MAX and REPLACEMENTS_MAX .. " nodes have been replaced" or nil
end

-- Fails over so that the fault does not hit the node whose address is in REDIS_URL, without which an application could not
-- connect again.
local function spare_entry(fault)
  local replica = operations.successor(fault.node)
  announce("fail over from %s to %s, because the node of REDIS_URL is never replaced", fault.node.name, replica.name)
  operations.failover(replica)
  fault.node = replica
  await_agreement(fault)
  hold(SECOND) -- gives clients time to be redirected to the new primary
end

kinds.replace = { obstacle = no_replacement, interrupts = true, rank = 2, inject = function(fault)
  if fault.node == fault.entry then spare_entry(fault) end
  if task.is_stopped or health.problem() then return false end
  local id = fault.node:id()
  local is_silent = replacements % 2 == 0 -- alternates power-off and kill, which client libraries treat differently
  announce("%s %s, which stays down", is_silent and "power off" or "kill", target(fault))
  if is_silent then fault.node:power_off() else fault.node:kill() end
  if not await_takeover(fault) then return start_again(fault) end
  await_agreement(fault)
  if fault.node:status() ~= "dead" then return end
  announce("replace %s with a new replica on another port", fault.node.name)
  replacements = replacements + 1
  operations.replace(fault.node, id, selection.owner(fault.slot))
end }

-- Faults that are planned operations: a manual failover and a reshard --

kinds.failover = { obstacle = no_replica, substitute = "lost-reply", inject = function(fault)
  local replica = operations.successor(fault.node)
  announce("fail over from %s to its replica %s", target(fault), replica.name)
  operations.failover(replica)
end }

local function last_to_move(fault)
  local last, limit = fault.slot, math.min(fault.slot + RESHARD_SLOTS - 1, 16383)
  while last < limit and selection.owner(last + 1) == fault.node do last = last + 1 end
  return last
end

local function other_primary(fault)
  return tables.find(selection.primaries(), function(node) return node ~= fault.node and selection.in_cluster(node) end)
end

local function no_reshard(fault)
  if not other_primary(fault) then return "there is no other shard" end
  return last_to_move(fault) - fault.slot + 1 >= fault.node:slots() and fault.node.name .. " has too few slots" or nil
end

-- Waits until a client has got ASK for the open slot. Otherwise it would close within milliseconds.
local function await_ask(fault, since)
  local function is_asked() return task.is_stopped or core.used_slot(fault.slot, since, "ask") == fault.slot end
  if await(is_asked, OPEN_TIMEOUTS[fault.access]) then return hold(OPEN_AFTER_ASK) end
  announce("no client has used slot %d while it was open", fault.slot)
end

kinds.reshard = { obstacle = no_reshard, substitute = "latency", prefers = "revisit", needs_used_slot = true, inject = function(fault)
  local to = selection.owner((fault.slot + fault.draw(fault.shards - 1) * 16384 // fault.shards) % 16384)
  local first, last, start = fault.slot, last_to_move(fault), core.now()
  if to == fault.node then to = other_primary(fault) end
  announce("move slots %d-%d from %s to %s", fault.slot, last, fault.node.name, to.name)
  if fault.access then
    operations.move_open_slot(first, fault.node, to, function() await_ask(fault, start) end)
    first = first + 1
  end
  if first > last then return end
  if first < last then operations.reshard(first, last - 1, to, MS // 2) end
  -- Pause before moving the last slot, to avoid a defect of the servers: after a quick series of migrations, a stale bit in
  -- owner_not_claiming_slot can make a failover delete a slot's keys (docs/reference/known-defects.md). A later change of the target's slots clears it.
  core.sleep(RESHARD_PAUSE)
  operations.reshard(last, last, to, MS // 2)
end }

-- Faults that only clients notice --

kinds.freeze = { inject = function(fault)
  local span = math.min(fault.timeout // 3, SECOND)
  announce("freeze %s for %s", target(fault), duration.format(span))
  fault.node:freeze()
  hold(span)
  if fault.node:status() == "frozen" then fault.node:thaw() end
end }

kinds.latency = { inject = function(fault)
  local delay = (40 + 10 * fault.draw(16)) * MS
  announce("delay the replies of %s by %s for %s", target(fault), duration.format(delay), duration.format(fault.timeout))
  client_faults.set_latency(fault.node, delay)
  hold(fault.timeout)
  client_faults.set_latency(fault.node, 0)
end }

kinds["lost-reply"] = { prefers = "write", rank = 2, inject = function(fault)
  local has_writes = fault.access == "write"
  announce("lose the next reply of %s%s", target(fault), has_writes and " to a write" or "")
  client_faults.lose_replies(fault.node, 1, has_writes)
  hold(has_writes and math.max(fault.timeout, SECOND) or fault.timeout // 2)
  client_faults.lose_replies(fault.node, 0)
end }

return kinds
