-- `slotscope serve --chaos`: one fault at a time, each repaired before the next (docs/reference/slotscope-command.md). The seed
-- and the number of a fault select its kind and a slot. The fault hits the node that is the primary of that slot at the time.
local core = require "core"
local duration, tables = require "base.duration", require "base.tables"
local health, selection = require "control.health", require "control.selection"
local kinds, repair, task = require "control.chaos_kinds", require "control.chaos_repair", require "control.chaos_task"
local MS, SECOND = duration.MILLISECOND, duration.SECOND
local announce, await = task.announce, task.await

local chaos = {}
local STANDALONE_TIMEOUT = 2 * SECOND -- used in place of cluster-node-timeout for a server without cluster mode
local RECENT = 10 * SECOND -- faults are aimed at slots that got a request within this time plus two node timeouts
local FIRST_KEY_TIMEOUT = 5 * SECOND
-- How long to wait for clients to use a shard again after a failover, and how long to pause once they do.
local RETURN_TIMEOUT, RETURN_PAUSE = 10 * SECOND, 300 * MS
local SLOTS_EXAMINED = 200
local DRAWS_EACH = 8 -- how many random numbers each fault can use without changing those of the next fault
local STREAM_FAULT, STREAM_KIND, STREAM_SHARD = -1, -2, -3 -- separate series of random numbers; nemesis {} uses the positive ones
local DEFAULT_KINDS = { "kill", "power", "failover", "reshard", "latency", "lost-reply" }
local LAST_RANK = 3
local selected, entry -- the kinds of fault listed in --faults, or nil; the node whose address is in REDIS_URL
local state = { faults = 0, tried = {}, skipped = {}, is_repairing = false, is_overdue = false, healed_at = 0 }

-- Choosing the kind, the target and the time of each fault --

-- Draws a number from 1 to `size` as from a deck of cards that is reshuffled whenever it is empty. `index` counts the draws from 0; `stream` selects the deck.
local function card(stream, index, size)
  local deck, base = {}, index - index % size
  for i = 1, size do table.insert(deck, core.draw(stream, base + i, i), i) end
  return deck[index % size + 1]
end

local function first_round()
  local round = {}
  for rank = 1, LAST_RANK do
    for index = 0, #selected - 1 do
      local name = selected[card(STREAM_KIND, index, #selected)]
      if (kinds[name].rank or LAST_RANK) == rank then round[#round + 1] = name end
    end
  end
  return round
end

-- Returns the kind of fault `number`. By default the first fault is a crash, because even a short test sees that one.
local function kind_of(number)
  if selected then return first_round()[number + 1] or selected[card(STREAM_KIND, number, #selected)] end
  return number == 0 and "kill" or DEFAULT_KINDS[card(STREAM_KIND, number - 1, #DEFAULT_KINDS)]
end

-- Chooses the shard that fault `number` hits. Each shard is hit once before any is repeated; if --faults lists kinds of fault, each kind (`name`) has its own order.
local function shard_of(number, name, shards)
  if not selected then return card(STREAM_SHARD, number, shards) end
  return card(STREAM_SHARD - tables.index_of(selected, name), number // #selected, shards)
end

local function pause_before(number, timeout)
  local permille = core.draw(STREAM_FAULT, number * DRAWS_EACH + 1, 1000)
  if number == 0 then return (200 + permille // 5) * MS end
  return math.max(timeout, SECOND) // 2000 * (1000 + permille)
end

-- Makes sure that the application notices the fault: if it would hit a shard or slots without requests, fault.slot becomes a slot that has had some.
local function aim(fault, kind)
  local since = math.max(core.now() - RECENT - 2 * fault.timeout, 0)
  local preferred = kind.prefers and core.used_slot(fault.slot, since, kind.prefers)
  local used = preferred or core.used_slot(fault.slot, since) or core.used_slot(fault.slot, 0)
  if not used then return end
  if kind.needs_used_slot or selection.owner(used) ~= selection.owner(fault.slot) then fault.slot = used end
  fault.access = preferred and kind.prefers or "any"
end

local function new_fault(number, name, timeout)
  local draws, primaries = 1, selection.primaries()
  local fault = { shards = #primaries, timeout = timeout, entry = entry }
  function fault.draw(most)
    draws = draws + 1
    return core.draw(STREAM_FAULT, number * DRAWS_EACH + draws, most)
  end
  local shard = shard_of(number, name, fault.shards)
  fault.slot = (shard - 1) * 16384 // fault.shards + fault.draw(16384 // fault.shards) - 1
  if selected or kinds[name].needs_used_slot then aim(fault, kinds[name]) end
  fault.node = selection.owner(fault.slot) or primaries[shard]
  return fault
end

-- The background task that injects the faults --

-- Whether a request for the shard of this slot has succeeded since the last fault.
local function is_in_use(slot)
  local owner, distance = selection.owner(slot), 0
  for _ = 1, SLOTS_EXAMINED do
    local used = core.used_slot(slot + distance, state.healed_at)
    if not used or (used - slot) % 16384 < distance then return false end
    if selection.owner(used) == owner then return true end
    distance = (used - slot) % 16384 + 1
  end
  return false
end

-- Waits until clients again use the shard that the last fault interrupted. Otherwise a client that backs off would see several
-- failovers as one outage, which outlasts its retries.
local function await_clients()
  local slot = state.interrupted_slot
  state.interrupted_slot = nil
  if not slot or is_in_use(slot) then return end
  await(function() return task.is_stopped or is_in_use(slot) end, RETURN_TIMEOUT)
  task.hold(RETURN_PAUSE)
end

local function inject(number, timeout)
  local name = kind_of(number)
  local fault = new_fault(number, name, timeout)
  local obstacle = kinds[name].obstacle and kinds[name].obstacle(fault)
  if obstacle and selected then
    if not state.skipped[name] then announce("skip the fault \"%s\": %s", name, obstacle) end
    state.skipped[name] = true
    return
  end
  if obstacle then name = kinds[name].substitute end
  state.faults = state.faults + 1
  if selected and kinds[name].interrupts and is_in_use(fault.slot) then state.interrupted_slot = fault.slot end
  if kinds[name].inject(fault) ~= false then state.tried[name] = true end
end

local function is_healed() return #selection.primaries() > 0 and not health.problem() end
local function may_go_on() return task.is_stopped or is_healed() and not repair.is_pending() end
local function has_target() return task.is_stopped or core.used_slot(0, 0) end

local function await_turn(number, timeout)
  if selected and number == 0 then await(has_target, FIRST_KEY_TIMEOUT) end
  task.hold(pause_before(number, timeout))
  await_clients()
  if await(may_go_on, state.is_overdue and 0 or 4 * timeout + 10 * SECOND) then return end
  announce("no further fault until the cluster has healed: %s",
    health.problem() or repair.is_pending() and "a repair is in progress" or "there is no primary")
  await(may_go_on, duration.MAX)
end

local function play()
  for number = 0, math.maxinteger do
    local timeout = health.node_timeout() or STANDALONE_TIMEOUT
    await_turn(number, timeout)
    if task.is_stopped then return end
    state.is_repairing = true
    local ok, err = pcall(inject, number, timeout)
    if not ok then announce("%s", tostring(err)) end
    state.is_overdue = not await(is_healed, 4 * timeout + 30 * SECOND)
    state.is_repairing, state.healed_at = false, core.now()
    repair.request(not ok)
  end
end

---@param names string[]? the kinds of --faults
function chaos.begin(names)
  selected, entry = names, selection.nodes(selection.is_running)[1]
  core.spawn(true, play)
  core.spawn(true, repair.watch)
end

---Prevents further faults from starting.
---@return boolean is_repairing
function chaos.stop()
  task.is_stopped = true
  return state.is_repairing
end

---@return integer faults
---@return table<string, boolean> tried
---@return string[] repairs
---@return string? failure
function chaos.outcome()
  return state.faults, state.tried, repair.done, state.faults > 0 and repair.failure(state.is_overdue) or nil
end

return chaos
